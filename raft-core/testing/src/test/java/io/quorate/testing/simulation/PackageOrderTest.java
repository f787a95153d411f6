// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PackageOrderTest {
  private static final Path SOURCES =
      Path.of(System.getProperty("basedir", "."), "src/main/java/io/quorate/testing/simulation");

  @Test
  @DisplayName(
      "a package of the simulation uses only those that the package comment names after it")
  void packagesHaveOneDirection() throws IOException {
    List<String> order = find("\\{@code ([a-z]+)}", SOURCES.resolve("package-info.java"));
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!SOURCES.equals(file.getParent())) {
          String own = SOURCES.relativize(file).getName(0).toString();
          assertThat(order).contains(own);
          assertThat(find("testing\\.simulation\\.(\\w+)", file))
              .as("packages in %s", file)
              .isSubsetOf(order.subList(order.indexOf(own), order.size()));
        }
      }
    }
  }

  private static List<String> find(String regex, Path file) throws IOException {
    String text = Files.readString(file);
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
