// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Campaigns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that each mutant of {@code mutants.txt} fits the current code. */
class MutantTableTest {
  private static final Path MODULE = Path.of(System.getProperty("basedir", "."), "../../raft-core");

  private static List<Mutant> mutants = List.of();
  private final Sources sources = new Sources(MODULE);

  @BeforeAll
  static void read() throws IOException {
    mutants = MutantTable.read(MODULE.resolve("src/test/resources/mutants.txt"));
  }

  @Test
  @DisplayName("the table has at least 60 mutants with different names, 12 of them in the runtime")
  void names() {
    assertThat(mutants).hasSizeGreaterThanOrEqualTo(60);
    assertThat(mutants).extracting(Mutant::name).doesNotHaveDuplicates();
    assertThat(mutants).allMatch(mutant -> mutant.name().matches("[a-z0-9]+(-[a-z0-9]+)*"));
    assertThat(mutants.stream().filter(mutant -> mutant.file().startsWith("runtime/")))
        .hasSizeGreaterThanOrEqualTo(12);
  }

  @Test
  @DisplayName("rules.txt contains every rule that a mutant breaks")
  void rules() throws IOException {
    String rules = Files.readString(MODULE.resolve("src/test/resources/rules.txt"));
    for (Mutant mutant : mutants) {
      for (String rule : mutant.rules()) {
        assertThat(rules).as(mutant.name()).contains("\n" + rule + " ");
      }
    }
  }

  @Test
  @DisplayName("the source file contains the text to replace exactly once")
  void replacedText() throws IOException {
    for (Mutant mutant : mutants) {
      assertThat(mutant.occurrences(sources.original(mutant)))
          .as(
              "places in %s with the text '%s'; if the code has changed, update %s in mutants.txt",
              mutant.file(), mutant.from(), mutant.name())
          .isOne();
    }
  }

  @Test
  @DisplayName("the summary in mutant-results.txt agrees with the table below it")
  void summary() throws IOException {
    List<String> file = Files.readAllLines(MODULE.resolve("src/test/resources/mutant-results.txt"));
    ResultTable table = ResultTable.read(file, mutants);
    assertThat(file).containsExactlyInAnyOrderElementsOf(table.lines());
  }

  @Test
  @Tag("slow")
  @DisplayName("each mutant compiles; the sample has the first ten")
  void compile(@TempDir Path scratch) throws IOException {
    List<Mutant> remaining = mutants.subList(0, Campaigns.size(10, mutants.size()));
    while (!remaining.isEmpty()) {
      List<Mutant> batch = compatible(remaining);
      sources.compile(batch, scratch.resolve(batch.size() + "-of-" + remaining.size()));
      remaining = remaining.stream().filter(mutant -> !batch.contains(mutant)).toList();
    }
  }

  /** Returns mutants that can be compiled together, because they change different lines. */
  private List<Mutant> compatible(List<Mutant> candidates) throws IOException {
    List<Mutant> compatible = new ArrayList<>();
    Map<String, String> texts = new HashMap<>();
    for (Mutant mutant : candidates) {
      String text = texts.getOrDefault(mutant.file(), sources.original(mutant));
      if (mutant.occurrences(text) == 1) {
        texts.put(mutant.file(), mutant.applyTo(text));
        compatible.add(mutant);
      }
    }
    return compatible;
  }
}
