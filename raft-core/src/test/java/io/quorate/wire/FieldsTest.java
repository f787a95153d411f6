// SPDX-License-Identifier: Apache-2.0
package io.quorate.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.model.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldsTest {
  private static final Bytes CONTENT = Bytes.utf8("content");
  private static final Fields OPTIONAL =
      Fields.NONE.with(999, Bytes.EMPTY).with(2, Bytes.utf8("x"));
  private static final Fields REQUIRED = OPTIONAL.with(Fields.FIRST_REQUIRED, Bytes.EMPTY);

  @Test
  @DisplayName("the extended form keeps its bytes")
  void frozen() {
    assertThat(hex(Envelope.head(OPTIONAL)))
        .isEqualTo("ff" + "00000002" + "000000020000000178" + "000003e700000000");
    assertThat(hex(Envelope.head(Fields.NONE))).isEqualTo("ff00000000");
  }

  @Test
  @DisplayName("content without fields has the plain form")
  void plain() {
    assertThat(seal(Fields.NONE)).isEqualTo(CONTENT);
    assertThat(Envelope.open(CONTENT, "it")).isEqualTo(new Envelope(Fields.NONE, CONTENT));
    assertThat(Fields.NONE.toBytes()).isEqualTo(Bytes.EMPTY);
    assertThat(Fields.fromBytes(Bytes.EMPTY, "it")).isEqualTo(Fields.NONE);
  }

  @Test
  @DisplayName("a reader finds the content behind optional fields that it does not know")
  void optional() {
    Envelope opened = Envelope.open(seal(OPTIONAL), "it");
    assertThat(opened).isEqualTo(new Envelope(OPTIONAL, CONTENT));
    assertThat(opened.fields().get(2)).isEqualTo(Bytes.utf8("x"));
    assertThat(opened.fields().get(3)).isNull();
  }

  @Test
  @DisplayName("only a reader that knows a required field gets the content")
  void required() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Envelope.open(seal(REQUIRED), "the request", 2, 1_001))
        .withMessageContaining("the request has the required field 1000")
        .withMessageContaining("upgrade");
    assertThat(Envelope.open(seal(REQUIRED), "it", 1_000).content()).isEqualTo(CONTENT);
  }

  @ParameterizedTest
  @DisplayName("damaged fields are refused")
  @CsvSource({
    "ff, incomplete",
    "ff7fffffff, at most 256",
    "ffffffffff, at most 256",
    "ff000000010000000000000000, cannot follow",
    "ff0000000200000001000000000000000100000000, cannot follow",
    "ff00000001000000017fffffff, incomplete",
    "ff0000000100000001ffffffff, incomplete"
  })
  void damaged(String hex, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Envelope.open(Bytes.wrap(HexFormat.of().parseHex(hex)), "it"))
        .withMessageContaining(reason);
  }

  private static Bytes seal(Fields fields) {
    return Envelope.begin(fields, 0).putRest(CONTENT).toBytes();
  }

  private static String hex(Bytes bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }
}
