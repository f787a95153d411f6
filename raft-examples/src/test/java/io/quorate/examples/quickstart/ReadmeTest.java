// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import static io.quorate.examples.CodeBlocks.codeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.CodeBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the documents show code of this package, which compiles and runs. */
class ReadmeTest {
  private static final String PACKAGE = "java/io/quorate/examples/quickstart/";

  @Test
  void thePageAboutStateMachinesBeginsWithTheCounter() throws IOException {
    assertThat(CodeBlocks.shownBy("docs/use/state-machines.md"))
        .startsWith(inUsersPackage("Counter.java"), inUsersPackage("CounterServer.java"));
  }

  @Test
  void thePageAboutGroupsShowsManyCounters() throws IOException {
    assertThat(CodeBlocks.shownBy("docs/use/groups.md"))
        .contains(codeOf("src/main/" + PACKAGE + "ManyCounters.java"));
  }

  @Test
  void thePageAboutStateMachinesShowsTheWordCounts() throws IOException {
    assertThat(CodeBlocks.shownBy("docs/use/state-machines.md"))
        .contains(codeOf("src/main/" + PACKAGE + "WordCounts.java"));
  }

  @Test
  void thePageAboutTheChangeFeedShowsTheWordSearch() throws IOException {
    assertThat(CodeBlocks.shownBy("docs/use/change-feed.md"))
        .first()
        .isEqualTo(codeOf("src/main/" + PACKAGE + "WordSearch.java"));
  }

  private static String inUsersPackage(String file) throws IOException {
    String source = Files.readString(Path.of("src/main/" + PACKAGE + file));
    return "package com.example;\n" + source.substring(source.indexOf("\nimport "));
  }
}
