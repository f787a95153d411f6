// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import io.quorate.fixtures.DocumentedNames;
import io.quorate.fixtures.Frozen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Writes {@link DocumentedNames#WORDS} for {@code .ci/freeze-release}. */
class ManualFormatsWriter {
  private static final List<String> FOR_USERS = List.of(
      "README.md",
      "docs/README.md",
      "docs/tutorial.md",
      "docs/use",
      "docs/operate",
      "docs/understand");

  @Test
  void write() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String place : FOR_USERS) {
      try (Stream<Path> files = Files.walk(Frozen.REPOSITORY.resolve(place))) {
        files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    Set<String> words = new TreeSet<>();
    for (Path page : pages) {
      words.addAll(DocumentedNames.wordsOf(Files.readString(page)));
    }
    Files.write(DocumentedNames.WORDS.draft(), words);
  }
}
