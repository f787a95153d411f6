// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.CodeBlocks;
import io.quorate.examples.quickstart.Orders.Order;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The manual's recipe for a digest, which {@link Orders} follows. */
class DigestRecipeTest {
  @Test
  void thePageShowsTheCodeThatRuns() throws IOException {
    String recipe = CodeBlocks.shownBy("docs/use/state-machines.md").stream()
        .filter(block -> block.contains("long digest()"))
        .findFirst()
        .orElseThrow();
    List<String> shown =
        recipe.lines().map(String::strip).filter(line -> !line.startsWith("//")).toList();
    String code = CodeBlocks.codeOf("src/test/java/io/quorate/examples/quickstart/Orders.java");

    assertThat(code.lines().map(String::strip)).containsSubsequence(shown);
  }

  /** An identity hash would give another number in another JVM. */
  @Test
  void theDigestFollowsFromWhatJavaSpecifies() {
    int a = ((31 + "a".hashCode()) * 31 + "SELL".hashCode()) * 31 + 7;

    assertThat(digestAfter("a BUY 5", "a SELL 7")).isEqualTo(1 + (long) a * a);
  }

  @Test
  void theDigestDependsOnTheStateAndNotOnItsHistory() {
    assertThat(digestAfter("a BUY 5", "b BUY 7"))
        .isEqualTo(digestAfter("b SELL 1", "b BUY 7", "a BUY 5"))
        .isNotEqualTo(digestAfter("a BUY 7", "b BUY 5"))
        .isNotEqualTo(digestAfter("a BUY 5", "b SELL 7"));
  }

  private static long digestAfter(String... orders) {
    try (var cluster = TestCluster.start(1, 42, Orders::new, Orders.CODEC)) {
      for (String order : orders) {
        cluster.propose(Order.parse(order));
      }
      assertThat(cluster.checkStateMachine()).isEmpty();
      return cluster.stateMachine(cluster.leader()).digest();
    }
  }
}
