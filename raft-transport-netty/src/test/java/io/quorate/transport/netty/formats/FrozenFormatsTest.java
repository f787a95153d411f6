// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The files that releases have written stay as they are, in all modules. Otherwise a change of a
 * format could pass its tests by writing the files again.
 */
class FrozenFormatsTest {
  private static final String FORMATS = "src/test/resources/formats";

  @Test
  @DisplayName("no stored file of a release has changed, vanished or been added")
  void frozen() throws Exception {
    List<String> checksums = Files.readAllLines(Path.of("src/test/resources/formats.sha256"));
    assertThat(checksums).isNotEmpty();
    List<String> differences = differences(Path.of("..").toRealPath(), checksums);
    assertThat(differences)
        .withFailMessage(
            "The stored files of releases are frozen; see docs/compatibility.md.%n  %s",
            String.join("\n  ", differences))
        .isEmpty();
  }

  @Test
  @DisplayName("each kind of difference is found")
  void findsDifferences(@TempDir Path root) throws Exception {
    String folder = "module/src/test/resources/formats/1.0/";
    Files.createDirectories(root.resolve(folder));
    Files.createFile(root.resolve("module/pom.xml"));
    List<String> checksums = new ArrayList<>();
    for (String name : List.of("changed", "same", "vanished")) {
      checksums.add(
          sha256(Files.writeString(root.resolve(folder + name), "a\n")) + "  " + folder + name);
    }
    Files.writeString(root.resolve(folder + "changed"), "a\r\n");
    Files.move(root.resolve(folder + "vanished"), root.resolve(folder + "added"));

    assertThat(differences(root, checksums))
        .containsExactly(
            folder + "added was added without a line in formats.sha256",
            folder + "changed has changed",
            folder + "vanished has vanished");
  }

  /** Compares the stored files of all modules with lines in the form of sha256sum. */
  private static List<String> differences(Path root, List<String> checksums) throws Exception {
    Map<String, String> frozen = new TreeMap<>();
    for (String line : checksums) {
      String name = line.substring(line.indexOf(' ')).strip();
      frozen.put(name, line.substring(0, line.indexOf(' ')));
    }
    Set<String> names = new TreeSet<>(frozen.keySet());
    try (Stream<Path> modules = Files.walk(root, 2)) {
      for (Path module :
          modules.filter(each -> Files.exists(each.resolve("pom.xml"))).toList()) {
        names.addAll(files(root, module.resolve(FORMATS)));
      }
    }
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      if (!frozen.containsKey(name)) {
        differences.add(name + " was added without a line in formats.sha256");
      } else if (!Files.exists(root.resolve(name))) {
        differences.add(name + " has vanished");
      } else if (!sha256(root.resolve(name)).equals(frozen.get(name))) {
        differences.add(name + " has changed");
      }
    }
    return differences;
  }

  private static List<String> files(Path root, Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> Files.isRegularFile(file) && !file.endsWith(".DS_Store"))
          .map(file -> root.relativize(file).toString().replace('\\', '/'))
          .toList();
    }
  }

  private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
  }
}
