// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PemBlocksTest {
  private static final String OLD = block("old");
  private static final String NEW = block("new");

  private static String block(String content) {
    return "-----BEGIN CERTIFICATE-----\n"
        + Base64.getEncoder().encodeToString(content.getBytes(UTF_8))
        + "\n-----END CERTIFICATE-----\n";
  }

  private static String escaped(String text) {
    return text.replace("\n", "\\n");
  }

  /** Checks the blocks that count, with all line ends and encodings. */
  private static void assertCounts(String text, String... contents) {
    for (String end : List.of("\n", "\r\n", "\r")) {
      String saved = text.replace("\n", end);
      for (byte[] file : List.of(
          saved.getBytes(UTF_8),
          ("\uFEFF" + saved).getBytes(UTF_8),
          saved.getBytes(UTF_16),
          ("\uFEFF" + saved).getBytes(UTF_16LE))) {
        assertThat(PemBlocks.in(file).stream()
                .filter(block -> !block.isCommentedOut())
                .map(block -> new String(Base64.getMimeDecoder().decode(block.body()), UTF_8)))
            .as(saved)
            .containsExactly(contents);
      }
    }
  }

  private static void assertIgnored(String old) {
    assertCounts(old + NEW, "new");
    assertCounts(NEW + old, "new");
    assertCounts(NEW + old + NEW, "new", "new");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#",
        "# ",
        "  ## ",
        "\t#",
        ";",
        "; ",
        "//",
        "// ",
        "-- ",
        "--",
        "% ",
        "! ",
        "REM ",
        ":: ",
        "' ",
        "> ",
        " * ",
        "x",
        "-",
        "disabled ",
        "old: ",
        "\uFF03"
      })
  @DisplayName("a sign before all lines, or only before the markers, comments a block out")
  void lineComments(String sign) {
    assertIgnored(OLD.replaceAll("(?m)^", sign));
    assertIgnored(OLD.replaceAll("(?m)^-", sign + "-"));
    assertIgnored(sign + OLD);
  }

  static Stream<String> otherComments() {
    return Stream.of(
        "/*\n" + OLD + OLD + "*/\n",
        "/* " + OLD.strip() + " */",
        "<!--\n" + OLD + "-->\n",
        "<!--" + OLD + OLD.strip() + "-->\n",
        "<#\n" + OLD + "#>\n",
        OLD.replaceAll("(?m)^(?!-)", "# "),
        OLD.replace("-----END", "#-----END"),
        "# -----BEGIN CERTIFICATE-----\n",
        "# CA=\"" + escaped(OLD + OLD) + "\"\n",
        "A=1 # CA=\"" + escaped(OLD) + "\"\n",
        "// \"ca\": \"" + escaped(OLD) + "\",\n",
        "# " + (OLD + OLD).replace('\n', ' ') + "\n");
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("a block does not count in a longer comment, or if its body is commented out")
  void otherComments(String old) {
    assertIgnored(old);
  }

  @Test
  @DisplayName("a comment counts inside a string, and behind the end of another block")
  void commentInLine() {
    assertCounts("\"" + escaped(OLD.replaceAll("(?m)^", "# ") + NEW) + "\"", "new");
    assertCounts(NEW.strip() + OLD.replaceAll("(?m)^", "# "), "new");
  }

  static Stream<String> bothCount() {
    return Stream.of(
        "# old\n" + OLD + "# new\n" + NEW,
        "# from /etc/ssl /*.crt\n" + OLD + NEW + "# and */\n",
        "subject=/CN=*.example\n" + OLD + "/* new */\n" + NEW,
        OLD.strip() + NEW,
        OLD.strip() + "\uFEFF" + NEW,
        "ca.crt: |\n" + (OLD + NEW).indent(4),
        (OLD + NEW).replaceAll("(?m)^", "\u00A0"),
        "ca: " + (OLD + NEW).replace('\n', ' '),
        "export CA=\"" + OLD + NEW + "\"",
        "CA=" + OLD + NEW,
        "<ca>" + OLD + NEW + "</ca>",
        escaped("# old\n" + OLD + "# new\n" + NEW),
        "{\"url\": \"https://ca.example/#a\", \"ca\": [\"" + escaped(OLD) + "\", \"" + escaped(NEW)
            + "\"]}");
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("a block counts beside comments, and as a value of another format")
  void bothCount(String text) {
    assertCounts(text, "old", "new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void countsLines(String end) {
    byte[] file = (NEW + "\n# " + OLD).replace("\n", end).getBytes(UTF_8);
    assertThat(PemBlocks.in(file)).map(PemBlocks.Block::line).containsExactly(1, 5);
  }

  @Test
  @DisplayName("a file whose only certificate is commented out says so")
  void namesCause(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("ca.crt"), OLD.replaceAll("(?m)^", "# "));
    assertThatThrownBy(() -> new TlsFile(file, List.of("")).certificates())
        .hasMessageContaining("no certificate: a PEM block CERTIFICATE is commented out");
  }
}
