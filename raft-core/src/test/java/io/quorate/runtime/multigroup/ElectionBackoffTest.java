// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionBackoffTest {
  private static final long TIMEOUT = 1000;

  private final ElectionBackoff backoff = new ElectionBackoff();
  private long now;

  private int limitAfter(int answers, long waited, long apart) {
    for (int i = 0; i < answers; i++) {
      now += apart;
      backoff.onPreVote(waited, TIMEOUT, now);
    }
    return backoff.limit(now);
  }

  @ParameterizedTest
  @CsvSource({"0, 64", "374, 64", "375, 32", "500, 16", "1000, 1", "1000000000, 1"})
  @DisplayName("the delay of the answers decides how far the limit falls")
  void floor(long waited, int limit) {
    assertThat(limitAfter(100, waited, 50)).isEqualTo(limit);
  }

  @Test
  @DisplayName("the limit also recovers on a long link")
  void longLink() {
    assertThat(limitAfter(100, TIMEOUT, 50)).isOne();
    assertThat(limitAfter(200, 300, 50)).isEqualTo(10);
    assertThat(limitAfter(10_000, 400, 1)).isEqualTo(32);
  }

  @Test
  @DisplayName("one pause halves the limit once, and a round of prompt answers raises it by one")
  void pause() {
    assertThat(limitAfter(64, 3 * TIMEOUT, 1)).isEqualTo(32);
    assertThat(limitAfter(32, 10, 1)).isEqualTo(33);
  }

  @Test
  @DisplayName("a later failover begins with the full limit")
  void forgets() {
    assertThat(limitAfter(100, TIMEOUT, 50)).isOne();
    assertThat(backoff.limit(now + 5 * TIMEOUT)).isEqualTo(64);
  }
}
