// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.DocumentedNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocumentedNamesTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      status: $.servers[].lag[] is an integer | lag
      quorate backup verify: --json | --json
      quorate backup verify | verify
      GET /live, failing: answers 500 text/plain | /live
      system property fuzz.seed | fuzz.seed
      io.quorate.Commit: commands is int | io.quorate.Commit
      raft.apply [node=n1] is a TIMER in seconds | raft.apply
      quorate.cache-bytes defaults to 16MiB | quorate.cache-bytes
      raft.findings [kind=cut-off, node=n1] is a GAUGE | cut-off
      cut-off | cut-off
      """)
  void aShownNameEndsOnlyWithAnUpgradeStep(String fact, String name) {
    assertThat(new DocumentedNames(name, name + "-other").mayEnd(fact)).isFalse();
    assertThat(new DocumentedNames(name, "`" + name + "`").mayEnd(fact)).isTrue();
    assertThat(new DocumentedNames(name + "s", "").mayEnd(fact)).isTrue();
  }

  @Test
  void anExitCodeAlwaysNeedsAnUpgradeStep() {
    String fact = "lock run, busy: exits with 3";
    assertThat(new DocumentedNames("", "`lock`").mayEnd(fact)).isFalse();
    assertThat(new DocumentedNames("", "`quorate lock run`").mayEnd(fact)).isTrue();
  }

  @Test
  void onlyCodeShowsAName() {
    String page = "Call `a.b()` or c.\n\n    d --e\n\nThen f:\n```java\ng(h);\n```\n";
    assertThat(DocumentedNames.wordsOf(page)).containsExactly("--e", "a.b", "d", "g", "h", "java");
  }
}
