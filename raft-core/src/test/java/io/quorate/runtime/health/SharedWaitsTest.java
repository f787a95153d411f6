// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CheckMessage.Wait.Signal;
import io.quorate.message.types.CoreMessage.Replaced;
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
    Message news = new Replaced(LogId.FIRST, B, A, 1);

    assertThat(admittedOfThousand(news, 500_000_000)).isZero();
    assertThat(admittedOfThousand(news, 1_000_000_000)).isEqualTo(100);
  }

  private long admittedOfThousand(Signal signal, long now) {
    return admittedOfThousand(new Wait(LogId.FIRST, B, A, 1, signal, 0, 0), now);
  }

  private long admittedOfThousand(Message sent, long now) {
    return Stream.generate(() -> sent)
        .limit(1000)
        .filter(message -> waits.admits(message, now))
        .count();
  }
}
