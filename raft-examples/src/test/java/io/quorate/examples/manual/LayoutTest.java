// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The shape of the main code of all modules, which the page on the architecture describes. */
class LayoutTest {
  private static final int MAX_FILES = 35;
  private static final int MAX_FILES_OF_THE_CORE = 65;

  private static final List<Path> MAIN = Repository.files(".java").stream()
      .filter(file -> nameOf(file).contains("/src/main/java/"))
      .toList();

  private static String nameOf(Path file) {
    return file.toString().replace(File.separatorChar, '/');
  }

  @Test
  @DisplayName("no internal package has more than 35 files, and the core has at most 65")
  void packagesAreSmall() {
    String modules = Repository.files("/module-info.java").stream()
        .map(Repository::read)
        .collect(Collectors.joining());
    Map<String, Long> sizes = MAIN.stream()
        .map(file ->
            nameOf(file.getParent()).replaceFirst(".*/src/main/java/?", "").replace('/', '.'))
        .filter(name -> !modules.contains("exports " + name + ";"))
        .collect(Collectors.groupingBy(name -> name, Collectors.counting()));

    assertThat(sizes)
        .containsKeys("io.quorate.core", "io.quorate.cli.cluster")
        .allSatisfy((name, size) -> assertThat(size)
            .as(name)
            .isLessThanOrEqualTo(
                name.equals("io.quorate.core") ? MAX_FILES_OF_THE_CORE : MAX_FILES));
  }

  @Test
  @DisplayName(
      "only SafeLogger uses SLF4J, except in the starter, its JSON format and the examples")
  void oneLogger() {
    assertThat(containing("import org.slf4j"))
        .filteredOn(name ->
            !name.matches(".*/(spring-boot-starter|io/quorate/json/format|raft-examples)/.*"))
        .singleElement()
        .asString()
        .endsWith("/SafeLogger.java");
  }

  @Test
  @DisplayName("only the types that releases have published are called Verdict")
  void verdicts() {
    assertThat(containing("(class|enum|interface|record) Verdict\\b"))
        .map(name -> name.replaceFirst(".*/io/quorate/", ""))
        .containsExactlyInAnyOrder("model/ClusterView.java", "testing/history/Verdict.java");
  }

  private static List<String> containing(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return MAIN.stream()
        .filter(file -> pattern.matcher(Repository.read(file)).find())
        .map(LayoutTest::nameOf)
        .toList();
  }
}
