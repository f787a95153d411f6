// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the direction between the packages. It reads the sources, so imports for comments count
 * too.
 */
class ArchitectureTest {
  private static final Path SOURCES =
      Path.of(System.getProperty("basedir", "."), "src/main/java/io/quorate/structures");
  private static final Pattern USE =
      Pattern.compile("(?<!\\{@link |package )io\\.quorate\\.structures\\.(\\w+)");

  /** A package may use only those of lower levels. */
  private static final Map<String, Integer> LEVELS =
      Map.of("state", 0, "request", 1, "lease", 2, "listener", 2, "session", 3);

  /** The types of the API that use no internal package, so that each package may use them. */
  private static final Set<String> API_VALUES = Set.of(
      "ConnectionState", "LimitExceededException", "LockOwnershipLostException", "Subscription");

  @Test
  void packagesHaveOneDirection() throws IOException {
    List<Path> internal;
    try (Stream<Path> files = Files.walk(SOURCES)) {
      internal = files
          .filter(file -> Files.isRegularFile(file) && !file.getParent().equals(SOURCES))
          .toList();
    }
    for (Path file : internal) {
      String own = SOURCES.relativize(file.getParent()).toString();
      assertThat(LEVELS).containsKey(own);
      assertThat(usedBy(file))
          .as("what %s uses", file.getFileName())
          .allMatch(used -> used.equals(own)
              || API_VALUES.contains(used)
              || LEVELS.getOrDefault(used, Integer.MAX_VALUE) < LEVELS.get(own));
    }
    assertThat(usedBy(SOURCES.resolve("session/Session.java"))).contains("lease", "listener");
  }

  @Test
  void theValuesOfTheApiUseNoInternalPackage() throws IOException {
    for (String name : API_VALUES) {
      assertThat(usedBy(SOURCES.resolve(name + ".java"))).as(name).isEmpty();
    }
  }

  private static List<String> usedBy(Path file) throws IOException {
    return USE.matcher(Files.readString(file))
        .results()
        .map(use -> use.group(1))
        .toList();
  }
}
