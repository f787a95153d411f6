// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.metrics.CommandMeter;
import io.quorate.runtime.proposal.CommandAccount;
import io.quorate.runtime.proposal.PendingProposal;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnCallersTest {
  @Test
  void remoteClientsAreNotAwaitedBecauseTheyReturnOnAnotherWay() {
    CommandAccount account =
        new CommandAccount(new ByteBudget(1 << 20), new CommandMeter("node", new SteppedWorkers()));
    Bytes command = Bytes.utf8("command");
    ArrayDeque<PendingProposal<String, Bytes>> proposals = new ArrayDeque<>(List.of(
        PendingProposal.ofClient(EntryKind.SESSION_COMMAND, command, "command", account, 0, 1),
        new PendingProposal<>(command, "command", account, 0, 1, 0)));
    Effect.Apply committed = new Effect.Apply(
        List.of(new LogEntry(1, 1, EntryKind.COMMAND, command)),
        0,
        Collections.emptyNavigableMap(),
        Collections.emptyNavigableMap());

    assertThat(new ApplyWorker.Entries<>(committed, proposals, false).ownCallers())
        .isEqualTo(1);
  }
}
