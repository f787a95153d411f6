// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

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

  /** Checks the blocks that count, with all line ends. */
  private static void assertCounts(String text, String... contents) {
    for (String end : List.of("\n", "\r\n", "\r")) {
      String saved = text.replace("\n", end);
      for (String file : List.of(saved, "\uFEFF" + saved)) {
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
        "# " + OLD.replaceFirst("\n", " revoked\n"),
        "#" + OLD.replace("\n", "") + "\n",
        OLD.replace("-----END", "// -----END"),
        "# -----BEGIN CERTIFICATE-----\n");
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("a block does not count in a longer comment, or if its body is commented out")
  void otherComments(String old) {
    assertIgnored(old);
  }

  @Test
  @DisplayName("a comment counts behind the end of another block")
  void commentInLine() {
    assertCounts(NEW.strip() + OLD.replaceAll("(?m)^", "# "), "new");
  }

  static Stream<String> bothCount() {
    return Stream.of(
        "# old\n" + OLD + "# new\n" + NEW,
        "# from /etc/ssl /*.crt\n" + OLD + NEW + "# and */\n",
        "subject=/CN=*.example\n" + OLD + "/* new */\n" + NEW,
        "  URI:spiffe://example.org/ns/*, URI:urn:a/*/b\n" + OLD + "  URI:spiffe://b/*\n" + NEW,
        OLD.strip() + NEW,
        OLD.strip() + "\uFEFF" + NEW,
        "ca.crt: |\n" + (OLD + NEW).indent(4),
        (OLD + NEW).replaceAll("(?m)^", "\u00A0"),
        (OLD + NEW).replace('\n', ' '));
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("a block counts beside comments, indented, and behind the end of another one")
  void bothCount(String text) {
    assertCounts(text, "old", "new");
  }

  @Test
  void readsAnyLabel() {
    assertThat(PemBlocks.in(OLD.replace("CERTIFICATE", "X9.42 DH-PARAMETERS") + NEW))
        .map(PemBlocks.Block::type)
        .containsExactly("X9.42 DH-PARAMETERS", "CERTIFICATE");
  }

  static Stream<String> refused() {
    return Stream.of(
        "ca: " + OLD.replace('\n', ' '),
        "export CA=\"" + OLD + "\"",
        "CA=" + OLD,
        "<ca>" + OLD + "</ca>",
        escaped("# old\n" + OLD),
        "# CA=\"" + escaped(OLD) + "\"\n",
        "/*\n" + OLD,
        "old /*\n" + OLD + "*/\n",
        "from https://a.example /*\n" + OLD + "*/\n",
        "# C:\\new /*\n" + OLD + "*/\n",
        "\uFFFD" + OLD,
        OLD.replace("-----END", "> -----END"),
        OLD.substring(0, 30));
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("a block that may or may not be meant is neither used nor dropped")
  void refused(String text) {
    assertThatThrownBy(() -> PemBlocks.in(NEW + text + "\n" + NEW))
        .hasMessageStartingWith("line 4 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "\n", "= ", "a", "-", "# /* ", "/**/ ", "x\n "})
  @DisplayName("the largest file of one repeated text needs no deep stack")
  void readsLargeFiles(String text) {
    assertThat(PemBlocks.in(NEW + text.repeat((1 << 20) / text.length()) + "\n" + NEW))
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void countsLines(String end) {
    String file = (NEW + "\n# " + OLD).replace("\n", end);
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
