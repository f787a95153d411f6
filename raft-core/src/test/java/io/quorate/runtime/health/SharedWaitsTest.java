// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.extension.WaitMessage;
import io.quorate.message.extension.WaitMessage.Signal;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedWaitsTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final SharedWaits waits = new SharedWaits();

  @Test
  void aServerWaitsOnlyIfItHasSaidSo() {
    waits.onWaiting(A, 5);
    assertThat(waits.mayWait(A, 4)).isTrue();
    assertThat(waits.mayWait(A, 5)).isFalse();
    assertThat(waits.mayWait(B, 4)).isFalse();
  }

  @Test
  void limitsQuestionsButNoChallenges() {
    assertThat(admittedOfThousand(Signal.WAITING, 0)).isEqualTo(100);
    assertThat(admittedOfThousand(Signal.CHALLENGE, 0)).isEqualTo(1000);
    assertThat(admittedOfThousand(Signal.WAITING, 100_000_000)).isEqualTo(20);
  }

  @Test
  void announcesReplacementsOnlyWhileAllGroupsAreCalm() {
    waits.onGroupSlow(0);

    assertThat(admittedOfThousand(Signal.REPLACED, 500_000_000)).isZero();
    assertThat(admittedOfThousand(Signal.REPLACED, 1_000_000_000)).isEqualTo(100);
  }

  private long admittedOfThousand(Signal type, long now) {
    return Stream.generate(() -> new WaitMessage(type, 0, 0).toMessage(LogId.FIRST, B, A, 1))
        .limit(1000)
        .filter(message -> waits.admits(message, now))
        .count();
  }
}
