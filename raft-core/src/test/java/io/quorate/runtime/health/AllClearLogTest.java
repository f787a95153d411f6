// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class AllClearLogTest {
  private static final NodeId A = NodeId.of("a");
  private static final Health WELL = new Health(true, true, "", List.of());
  private static final Health ALONE = troubled(false, "no-cluster", A);
  private static final Health SILENT = troubled(true, "no-answer", NodeId.of("b"));

  private final FindingLog findings = new FindingLog();
  private final AllClearLog log = new AllClearLog(A, new SteppedWorkers(), findings);
  private final List<String> lines = new ArrayList<>();
  private int checks;
  private long due;

  private static Health troubled(boolean isReady, String kind, NodeId server) {
    return new Health(
        true,
        isReady,
        isReady ? "" : "it waits",
        List.of(new Finding(kind, server, "Bad.", "Act.")));
  }

  /** Plays ten minutes, with a probe in each of the first seconds. */
  private void play(int groups, int probes, LongFunction<Health> healthAtSecond) {
    SafeLogger.redirect(lines::add, () -> {
      for (long second = 0; second < 600; second++) {
        long now = SECONDS.toNanos(second);
        Health health = healthAtSecond.apply(second);
        boolean seesProblem = second < probes && !health.equals(WELL);
        if (seesProblem) {
          findings.onSeen(A, health.findings(), now);
        }
        if (seesProblem || now >= due) {
          due = log.checkIfDue(
              () -> {
                checks++;
                return new AllClearLog.Check(health, groups);
              },
              now);
        }
      }
    });
  }

  @Test
  @DisplayName("a start that nobody watches logs only that it is ready, and the checks end")
  void start() {
    play(1, 0, second -> second < 20 ? ALONE : WELL);
    assertThat(lines).containsExactly("INFO a is ready");
    assertThat(due).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a finding that one probe has seen ends in the log, but not while it lasts")
  void end() {
    play(1, 1, second -> {
      assertThat(second > 400 || lines.size() <= 1).isTrue();
      return second < 400 ? ALONE : WELL;
    });
    assertThat(lines)
        .containsExactlyInAnyOrder(
            "WARN a reports no-cluster: Bad. Act.",
            "INFO a is ready",
            "INFO a: the finding no-cluster has ended");
    assertThat(due).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a finding that takes the place of a logged one is logged too")
  void successor() {
    play(1, 1, second -> second < 20 ? ALONE : second < 40 ? SILENT : WELL);
    assertThat(lines)
        .containsSubsequence(
            "WARN a reports no-answer: Bad. Act.",
            "INFO a: the finding no-cluster has ended",
            "INFO a: the finding no-answer about b has ended");
  }

  @Test
  @DisplayName("a finding that flaps is logged twice, and ends after the last time")
  void flapping() {
    play(1, 600, second -> second < 500 && second % 10 == 0 ? SILENT : WELL);
    assertThat(lines).filteredOn(line -> line.startsWith("WARN")).hasSize(2);
    assertThat(lines).hasSize(5).last().asString().endsWith("has ended");
  }

  @Test
  @DisplayName("a readiness that flaps costs at most a line in ten seconds")
  void flappingReadiness() {
    play(1, 600, second -> second % 3 == 0 ? ALONE : WELL);
    assertThat(lines).contains("INFO a is ready again").hasSizeLessThanOrEqualTo(61);
  }

  @Test
  @DisplayName("thousands of groups are checked less often, and a server without any is silent")
  void groups() {
    play(0, 0, second -> WELL);
    assertThat(lines).isEmpty();
    play(5_000, 600, second -> ALONE);
    assertThat(checks).isBetween(50, 101);
    assertThat(lines).hasSize(1);
  }
}
