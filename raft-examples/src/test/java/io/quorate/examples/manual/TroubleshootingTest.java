// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.text.FindingKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reads the sources, because this module cannot load the classes of all others. */
class TroubleshootingTest {
  private static final Page PAGE = Page.named("docs/operate/troubleshooting.md");
  private static final Pattern NAME = Pattern.compile("`([\\w-]+)`");
  private static final Pattern EXCEPTION =
      Pattern.compile("public [a-z ]*class (\\w+)\\s+extends \\w*(?:Exception|Error)\\b");
  private static final Pattern QUOTATION = Pattern.compile("(?m)^> (.+)");
  private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *(?://|/?\\*).*");
  private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");

  @Test
  @DisplayName("every exception of the API has a heading")
  void exceptions() {
    List<String> exceptions = find(EXCEPTION, sources().filter(TroubleshootingTest::isExported));

    assertThat(exceptions).contains("RaftException", "LimitExceededException");
    assertThat(namesInHeadings()).containsAll(exceptions);
  }

  /** The tests of the meters compare the page with their list of the servers' findings. */
  @Test
  @DisplayName("every kind of finding has a heading")
  void findings() {
    List<String> findings = Stream.of(FindingKind.values()).map(FindingKind::id).toList();

    assertThat(findings).contains("disk-slow", "not-running");
    assertThat(namesInHeadings()).containsAll(findings);
  }

  @Test
  @DisplayName("every alert has the heading of its finding, or a row")
  void alerts() {
    List<String> kinds = namesInHeadings().stream()
        .map(name -> "Quorate" + name.replace("-", ""))
        .toList();

    assertThat(find(ALERT, Repository.files("/prometheus-alerts.yml").stream()))
        .isNotEmpty()
        .allMatch(alert -> kinds.stream().anyMatch(alert::equalsIgnoreCase)
            || PAGE.prose().contains("| " + alert + " |"));
  }

  @Test
  @DisplayName("every quoted message is one of the sources")
  void quotations() {
    List<String> texts = sources()
        .map(file -> COMMENT_LINE.matcher(Repository.read(file)).replaceAll(""))
        .map(code -> code.replaceAll("\"\\s*\\+\\s*\"", ""))
        .toList();

    assertThat(Page.groups(QUOTATION, PAGE.prose()))
        .isNotEmpty()
        .allMatch(quotation -> texts.stream()
            .anyMatch(text -> Stream.of(quotation.split(" ?… ?")).allMatch(text::contains)));
  }

  private static List<String> namesInHeadings() {
    return Page.groups(NAME, String.join("\n", PAGE.headings()));
  }

  private static List<String> find(Pattern pattern, Stream<Path> files) {
    return files
        .flatMap(file -> Page.groups(pattern, Repository.read(file)).stream())
        .toList();
  }

  private static Stream<Path> sources() {
    return Repository.files(".java").stream()
        .filter(file -> file.toUri().getPath().contains("/src/main/java/"))
        .filter(file -> !file.startsWith(Repository.ROOT.resolve("raft-examples")));
  }

  private static boolean isExported(Path source) {
    Path root = source.getParent();
    while (!root.endsWith("src/main/java")) {
      root = root.getParent();
    }
    Path module = root.resolve("module-info.java");
    String name = root.relativize(source.getParent()).toString().replaceAll("[/\\\\]", ".");
    return !Files.exists(module) || Repository.read(module).contains("exports " + name + ";");
  }
}
