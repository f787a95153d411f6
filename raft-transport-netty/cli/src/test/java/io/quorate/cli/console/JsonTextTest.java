// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The copy of an application's JSON. */
class JsonTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "-0.10E+400",
        "123456789012345678901234567890",
        "\" a\\\"\\\\\\/\\b\\f\\n\\r\\t\\uD83D \"",
        "{\"b\":[true,false,{}],\"a\":[[]],\"\":0}"
      })
  void keepsEachValueAsItIsWritten(String json) throws IOException {
    assertThat(JsonText.of(Bytes.utf8(" \t" + json + "\r\n"))).isEqualTo(json);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[",
        "[1,]",
        "[,1]",
        "[1 2]",
        "[1}",
        "{\"a\"}",
        "{\"a\":1,}",
        "{a:1}",
        "{}{}",
        "01",
        "1.",
        "+1",
        "NaN",
        "'a'",
        "\"a",
        "\"\\",
        "\"\\x\"",
        "\"\\u12\"",
        "\"\\u12",
        "\"\n\"",
        "\0"
      })
  void refusesWhatIsNotJson(String text) {
    assertThatThrownBy(() -> JsonText.of(Bytes.utf8(text)))
        .isInstanceOf(CharConversionException.class);
  }

  @Test
  void nestsAsDeeplyAsAStateCan() throws IOException {
    String deepest = "[".repeat(1000) + "]".repeat(1000);

    assertThat(JsonText.of(Bytes.utf8(deepest))).isEqualTo(deepest);
    assertThatThrownBy(() -> JsonText.of(Bytes.utf8("[".repeat(100_000))))
        .isInstanceOf(CharConversionException.class);
  }

  @Test
  void escapesWhatATerminalWouldObey() throws IOException {
    assertThat(JsonText.of(Bytes.utf8("\"\177\u009b\u202e\u2028😀\"")))
        .isEqualTo("\"\\u007f\\u009b\\u202e\\u2028\\ud83d\\ude00\"");
  }

  @Test
  void dropsWhiteSpaceOnlyOutsideStrings() throws IOException {
    assertThat(JsonText.of(Bytes.utf8("[ \"a\\\\\" ,\n \"\\\" b\" , 1 ]")))
        .isEqualTo("[\"a\\\\\",\"\\\" b\",1]");
  }

  @Test
  void keepsLongNumbersNamesAndTexts() throws IOException {
    String json = "{\"" + "k".repeat(100_000) + "\":[0." + "10".repeat(5_000) + ",\""
        + "v".repeat(21 << 20) + "\"]}";

    assertThat(JsonText.of(Bytes.utf8(json)).equals(json)).isTrue();
  }

  @Test
  void refusesOtherEncodings() {
    for (Charset other : List.of(StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16LE)) {
      assertThatThrownBy(() -> JsonText.of(Bytes.wrap("\"Zoë\"".getBytes(other))))
          .isInstanceOfAny(CharacterCodingException.class, CharConversionException.class);
    }
  }

  @Test
  void writesTheOutputForScriptsInPrintableAscii() {
    List<?> values =
        Arrays.asList("Zoë\n\177\u202e😀", Long.MAX_VALUE, 0.5, true, null, Duration.ZERO);

    assertThat(Json.of(Map.of("ë", values)))
        .isEqualTo(
            "{\"\\u00eb\":[\"Zo\\u00eb\\n\\u007f\\u202e\\ud83d\\ude00\",9223372036854775807,0.5,true,null,\"PT0S\"]}");
  }

  @Test
  void passesOnSmallPartsEvenWithoutAString() throws IOException {
    byte[] json = Bytes.utf8("[" + "1,".repeat(100_000) + "1]").toByteArray();

    JsonText.copy(new ByteArrayInputStream(json), part -> assertThat(part).hasSizeLessThan(10_000));
  }
}
