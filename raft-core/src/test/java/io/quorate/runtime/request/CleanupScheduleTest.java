// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import static io.quorate.runtime.SteppedNode.account;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.runtime.proposal.PendingProposal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CleanupScheduleTest {
  private final CleanupSchedule purge = new CleanupSchedule();

  private static PendingRequest<?> request(int bytes) {
    return new PendingProposal<>(Bytes.wrap(new byte[bytes]), "x", account(1 << 30), 0, 1_000, 0);
  }

  @Test
  @DisplayName("a purge is due after a thousand requests, or when their number has doubled")
  void bySize() {
    assertThat(purge.isDue(1023, request(1))).isFalse();
    assertThat(purge.isDue(1024, request(1))).isTrue();
    purge.done(1000);
    assertThat(purge.isDue(1999, request(1))).isFalse();
    assertThat(purge.isDue(2000, request(1))).isTrue();
  }

  @Test
  @DisplayName("a purge is due after 256 KiB of requests, or later if it must visit many")
  void byBytes() {
    assertThat(purge.isDue(0, request(128 << 10))).isFalse();
    assertThat(purge.isDue(1, request(128 << 10))).isTrue();
    purge.done(1);
    assertThat(purge.isDue(1, request(128 << 10))).isFalse();
    assertThat(purge.isDue(1000, request(512 << 10))).isFalse();
    assertThat(purge.isDue(1000, request(512 << 10))).isTrue();
  }
}
