// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.CodeBlocks;
import io.quorate.examples.ledger.Workers.Alive;
import io.quorate.examples.ledger.Workers.Heartbeat;
import io.quorate.json.TypedTests;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WorkersTest {
  @Test
  void anOutageExpiresNobodyButSilenceDoes() {
    try (var cluster = TypedTests.start(3, 42, Workers.SERVICE)) {
      cluster.propose(new Heartbeat("alive"));
      cluster.propose(new Heartbeat("dead"));
      cluster.servers().forEach(cluster::crash);
      cluster.advance(Duration.ofHours(1));
      cluster.servers().forEach(cluster::restart);

      var workers = TypedTests.caller(cluster);
      cluster.skip(Duration.ofSeconds(100));
      assertThat(workers.query(new Alive()).join()).containsExactly("alive", "dead");
      workers.call(new Heartbeat("alive")).join();
      cluster.skip(Duration.ofSeconds(30));
      assertThat(workers.query(new Alive()).join()).containsExactly("alive");
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  @Test
  void theGuideShowsThisCode() throws IOException {
    assertThat(CodeBlocks.shownBy("docs/use/timers.md"))
        .filteredOn(block -> block.contains("class Workers"))
        .singleElement()
        .satisfies(block -> assertThat(
                CodeBlocks.codeOf(LedgerTest.SOURCES + "Workers.java").replace("@Override", ""))
            .containsIgnoringWhitespaces(block.replaceFirst("}\n$", "")));
  }
}
