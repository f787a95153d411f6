// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LinkStallsTest {
  @Test
  void pausesGrowWhileStallsRepeat() {
    LinkStalls stalls = new LinkStalls(Duration.ofNanos(1));
    stalls.onStall(0);
    assertThat(stalls.takeDetour(0)).isFalse();

    long now = 1;
    for (long pause : new long[] {8, 16, 32, 64, 128, 256, 256}) {
      stalls.onStall(now);
      assertThat(stalls.takeDetour(now)).isTrue();
      assertThat(stalls.takeDetour(now)).isFalse();
      now += pause;
      assertThat(stalls.avoidsListed(now - 1)).isTrue();
      assertThat(stalls.avoidsListed(now)).isFalse();
    }
    stalls.onStall(10_000);
    assertThat(stalls.takeDetour(10_000)).isFalse();
  }
}
