// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.WaitLimits;
import io.quorate.model.NodeId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WaitBackoffTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final long TIMEOUT = 10_000_000;
  private static final long ALWAYS = 1_000 * TIMEOUT;

  @Test
  @DisplayName("a group that has always been calm also keeps its third leader for a while")
  void countsCalmSinceReplacement() {
    var backoff =
        new WaitBackoff(CoreOptions.defaults(1_000_000, 100_000), new WaitLimits(TIMEOUT));
    backoff.update(A, ALWAYS, 0);
    backoff.onReplacement(A, 1);
    backoff.update(B, ALWAYS, 2);
    assertThat(backoff.allowsReplacement(B::equals, 2)).isTrue();

    backoff.onReplacement(B, 3);
    backoff.update(A, ALWAYS, 4);
    assertThat(backoff.allowsReplacement(A::equals, 4)).isFalse();

    long later = 3 + 2 * TIMEOUT;
    backoff.update(A, ALWAYS, later);
    assertThat(backoff.allowsReplacement(A::equals, later)).isTrue();
  }
}
