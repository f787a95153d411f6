// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.Unreachable;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RedialBackoffTest {
  private final RedialBackoff backoff = new RedialBackoff();
  private long now = -MILLISECONDS.toNanos(5_000);

  /** Returns the pause after a handshake that fails after this time. */
  private int pauseAfter(long millis) {
    now += MILLISECONDS.toNanos(millis);
    backoff.onFailure(
        Unreachable.of("why"), /* wasRefused= */ false, now - MILLISECONDS.toNanos(millis), now);
    int pause = 0;
    for (; !backoff.isOver(now); pause++) {
      now += MILLISECONDS.toNanos(1);
    }
    return pause;
  }

  @Test
  void thePausesGrowToALimitAndDifferUntilAHandshakeSucceeds() {
    assertThat(pauseAfter(2_000)).isZero();
    for (int longest = 200; longest < 3_200; longest *= 2) {
      assertThat(pauseAfter(2_000)).isBetween(longest / 2, longest);
    }
    Set<Integer> pauses = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      pauses.add(pauseAfter(2_000));
    }
    assertThat(pauses).hasSizeGreaterThan(10).allMatch(pause -> pause > 1_600 && pause <= 3_200);

    backoff.reset();
    assertThat(pauseAfter(2_000)).isZero();
  }

  @Test
  void aProxyThatHangsUpAtOnceCausesNoPause() {
    for (int i = 0; i < 10; i++) {
      assertThat(pauseAfter(5)).isZero();
    }
  }
}
