// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.entriesToApply;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.options;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.InitialState;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.RecoveredLog;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Committed entries that this server has only in memory. */
class DurableStateTest {
  private static Server followerWithTwoCommittedEntries(boolean durableState) {
    Server server = new Server(
        options(),
        new InitialState(
            RecoveredLog.bootstrap(voters(A, B, C)), null, 0, durableState, ClusterNumber.UNKNOWN));
    server.receiveAppend(B, 1, EntryId.NONE, 2, entry(1, 1), entry(2, 1));
    return server;
  }

  @Test
  @DisplayName("D13: a state machine on disk receives only entries that are on the server's disk")
  void durable() {
    Server server = followerWithTwoCommittedEntries(true);
    assertThat(entriesToApply(server.flush())).isEmpty();

    server.completeWrites();
    assertThat(entriesToApply(server.flush())).extracting("index").containsExactly(1L, 2L);
  }

  @Test
  @DisplayName("C7: a state machine in memory does not wait for the disk")
  void inMemory() {
    assertThat(entriesToApply(followerWithTwoCommittedEntries(false).flush()))
        .extracting("index")
        .containsExactly(1L, 2L);
  }
}
