// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import static io.quorate.runtime.SteppedNode.account;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.runtime.proposal.PendingProposal;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CleanupScheduleTest {
  private final CleanupSchedule cleanup = new CleanupSchedule();

  private static PendingRequest<?> request(int bytes) {
    return new PendingProposal<>(Bytes.wrap(new byte[bytes]), "x", account(1 << 30), 0, 1_000, 0);
  }

  @Test
  @DisplayName("a purge is due after a thousand requests, or when their number has doubled")
  void bySize() {
    assertThat(cleanup.isDue(1023, request(1))).isFalse();
    assertThat(cleanup.isDue(1024, request(1))).isTrue();
    cleanup.done(1000);
    assertThat(cleanup.isDue(1999, request(1))).isFalse();
    assertThat(cleanup.isDue(2000, request(1))).isTrue();
  }

  @Test
  @DisplayName("a purge is due after 256 KiB of requests, or later if it must visit many")
  void byBytes() {
    assertThat(cleanup.isDue(0, request(128 << 10))).isFalse();
    assertThat(cleanup.isDue(1, request(128 << 10))).isTrue();
    cleanup.done(1);
    assertThat(cleanup.isDue(1, request(128 << 10))).isFalse();
    assertThat(cleanup.isDue(1000, request(512 << 10))).isFalse();
    assertThat(cleanup.isDue(1000, request(512 << 10))).isTrue();
  }
}
