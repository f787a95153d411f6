// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThriftTrialTest {
  private static final int WINDOW = 4;
  private static final long DELAY = 5_000;
  private static final int CYCLE = (ThriftTrial.MAX_WINDOWS + 1) * WINDOW;

  private ThriftTrial trial = withWindow(WINDOW);
  private long index;
  private long now;

  private static ThriftTrial withWindow(int commits) {
    return new ThriftTrial(Server.options().with(options -> {
      options.thriftWindow = commits;
      options.commitDelay = DELAY;
    }));
  }

  /** Returns how many of these commits were thrifty, if each way takes this time. */
  private int commit(int commits, long thriftyTime, long otherTime) {
    int thrifty = 0;
    for (int i = 0; i < commits; i++) {
      thrifty += trial.isThrifty() ? 1 : 0;
      trial.onAppended(++index, now);
      trial.onCommitted(index - 1, now);
      now += trial.isThrifty() ? thriftyTime : otherTime;
      trial.onAppended(++index, now);
      trial.onCommitted(index, now);
    }
    return thrifty;
  }

  @Test
  void aNewLeaderSendsToAllBeforeItTries() {
    assertThat(commit(WINDOW, 300, 400)).isZero();
    assertThat(commit(WINDOW, 300, 400)).isEqualTo(WINDOW);
  }

  @Test
  void theFasterWayWinsAlsoAfterTheConditionsHaveChanged() {
    commit(3 * CYCLE, 300, 400);
    assertThat(commit(CYCLE, 300, 400)).isEqualTo(CYCLE - WINDOW);

    commit(4 * CYCLE, 400, 300);
    assertThat(commit(CYCLE, 400, 300)).isEqualTo(WINDOW);
  }

  @Test
  void slowCommitsAreNeverThrifty() {
    commit(2 * WINDOW, DELAY, DELAY);

    assertThat(commit(3 * CYCLE, DELAY * 3 / 4, DELAY)).isZero();
  }

  @Test
  void oneStallDoesNotCountAsSlowCommits() {
    commit(2 * WINDOW, 300, 400);
    commit(1, 100 * DELAY, 100 * DELAY);

    assertThat(trial.isThrifty()).isTrue();
  }

  @Test
  void withoutAWindowNothingIsTried() {
    trial = withWindow(0);

    assertThat(commit(CYCLE, 300, 400)).isZero();
  }
}
