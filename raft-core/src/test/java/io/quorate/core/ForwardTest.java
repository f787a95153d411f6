// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Server.Command;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Refusal;
import io.quorate.model.EntryId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Proposals on a server that does not lead. */
class ForwardTest {
  private final Server server = new Server();

  @Test
  @DisplayName("a follower has proposals forwarded to its leader, and appends nothing")
  void withLeader() {
    server.receiveAppend(B, 1, EntryId.NONE, 0);
    server.settle();
    server.propose("x", "y");

    assertThat(server.flush())
        .containsExactly(new Effect.Forward(List.of(new Command("x"), new Command("y")), B));
  }

  @Test
  @DisplayName("a server that knows no leader refuses proposals")
  void withoutLeader() {
    server.settle();
    server.propose("x");

    assertThat(server.flush())
        .containsExactly(
            new Effect.ProposalsRefused(List.of(new Command("x")), Refusal.NOT_LEADER));
  }
}
