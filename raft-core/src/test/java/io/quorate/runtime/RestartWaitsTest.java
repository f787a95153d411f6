// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Finding;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.runtime.start.StartMode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The length of the wait after a restart, as the finding tells it three seconds later. */
class RestartWaitsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static SteppedNode restarted(RaftConfig config, @Nullable Duration sinceTornWrite) {
    SteppedNode first = new SteppedNode(A, B, C);
    first.append(C, 1, EntryId.NONE, 0, new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY));
    first.workers.runAll();
    FaultyStorage storage = first.storage;
    if (sinceTornWrite != null) {
      storage.tearAt(Instant.ofEpochMilli(first.workers.clockMillis()).minus(sinceTornWrite));
    }
    return new SteppedNode(config, storage, new StartMode.Restart(), null);
  }

  private static void grantAfter(Duration time, SteppedNode node) {
    node.workers.pass(time.toNanos());
    node.transport.deliver(new PreVoteResponse(LogId.FIRST, B, A, 2, true, 0, 0));
    node.workers.runAll();
  }

  private static String findingAfterRestart(RaftConfig config, @Nullable Duration sinceTornWrite) {
    SteppedNode second = restarted(config, sinceTornWrite);
    grantAfter(Duration.ofSeconds(3), second);
    return second.node.health().findings().stream()
        .filter(finding -> finding.kind().equals("waiting-for-voters"))
        .map(Finding::problem)
        .findAny()
        .orElse("none");
  }

  private static RaftConfig waiting(Duration wait) {
    return RaftConfig.builder().restartWait(wait).build().toBuilder().build();
  }

  @Test
  @DisplayName("the wait is six election timeouts, or the rest of five minutes after a torn write")
  void defaults() {
    RaftConfig config = RaftConfig.DEFAULT;
    assertThat(findingAfterRestart(config, null))
        .isEqualTo("a waits for c for another 3.0 s, because a restarted voter may have lost"
            + " acknowledged writes.");
    assertThat(findingAfterRestart(config, MINUTE.multipliedBy(4))).contains("another 57 s");
    assertThat(findingAfterRestart(config, MINUTE.multipliedBy(6))).contains("another 3.0 s");
    assertThat(findingAfterRestart(config, Duration.ofDays(-1)))
        .as("after the clock was set back")
        .contains("another 4 min");
  }

  @Test
  @DisplayName("the setting replaces both defaults")
  void setting() {
    assertThat(findingAfterRestart(waiting(MINUTE), null)).contains("another 57 s");
    assertThat(findingAfterRestart(waiting(MINUTE), Duration.ZERO)).contains("another 57 s");
    assertThat(findingAfterRestart(waiting(Duration.ZERO), Duration.ZERO)).isEqualTo("none");
    assertThat(findingAfterRestart(waiting(ChronoUnit.FOREVER.getDuration()), null))
        .contains("without a time limit");
    assertThatThrownBy(() -> waiting(MINUTE.negated())).hasMessageContaining("restartWait");
  }

  @Test
  @DisplayName("a long wait is an outage that names the voters, and no loss of the majority")
  void outage() {
    SteppedNode node = restarted(waiting(MINUTE), null);
    var command = node.propose("any");
    for (int i = 0; i < 100; i++) {
      grantAfter(Duration.ofMillis(200), node);
    }

    Health health = node.node.health();
    assertThat(health.findings())
        .extracting(Finding::kind)
        .endsWith("waiting-for-voters", "no-leader");
    assertThat(health.findings().getLast().advice())
        .isEqualTo("A quorum runs, but the election waits for c.");
    assertThat(health.ready()).isFalse();
    assertThat(health.waitsFor()).isEqualTo("a waits for a leader, and the election waits for c");
    assertThat(command.failure())
        .hasMessage("no leader is known, because the election waits for [c]");
  }
}
