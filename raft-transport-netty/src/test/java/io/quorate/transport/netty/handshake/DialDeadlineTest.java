// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialDeadlineTest {
  private final DialDeadline deadline = new DialDeadline(Duration.ofSeconds(2));

  @Test
  void aSlowResolverGetsAllItsTime() {
    assertThat(deadline.hasPassed(DAYS.toNanos(1))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 12", "1, 9, 12", "3, 27, 36"})
  void eachAddressGetsTheTimeForAllItsSteps(int hosts, int stillOpen, int passed) {
    long resolvedAt = Long.MAX_VALUE - 1;
    deadline.onResolved(hosts, resolvedAt);
    assertThat(deadline.hasPassed(resolvedAt + SECONDS.toNanos(stillOpen))).isFalse();
    assertThat(deadline.hasPassed(resolvedAt + SECONDS.toNanos(passed))).isTrue();
  }

  @Test
  void aHugeTimeoutDoesNotOverflow() {
    DialDeadline endless = new DialDeadline(Duration.ofSeconds(Long.MAX_VALUE));
    endless.onResolved(3, 0);
    assertThat(endless.hasPassed(DAYS.toNanos(1))).isFalse();
  }
}
