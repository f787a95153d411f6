// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.core.api.Input;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.runtime.remote.ServedNode;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.spi.ClientRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower with a fault of its own sends remote clients away. A leader keeps them. */
class OwnFaultsTest {
  private static final RaftConfig SMALL = SteppedNode.CONFIG.toBuilder()
      .maxCommandBytes(128 << 10)
      .maxPendingBytes(128 << 10)
      .maxApplyStall(Duration.ofSeconds(2))
      .build();
  private static final String LARGE = "x".repeat(100 << 10);

  private SteppedNode server = new SteppedNode(SMALL, Codec.utf8(), A, B, C);

  private void receive(long commit, String... commands) {
    LogEntry[] entries = new LogEntry[commands.length];
    for (int i = 0; i < entries.length; i++) {
      entries[i] = new LogEntry(i + 1, 1, EntryKind.COMMAND, Bytes.utf8(commands[i]));
    }
    server.append(B, 1, EntryId.NONE, commit, entries);
    server.workers.runAll();
  }

  private void assertAnswer(Outcome outcome, String text) {
    ServedNode<String, String> node = server.served();
    ClientRequestRouter router = server.newRouter();
    router.serve(new ServedNode<>(
        node.api(),
        node.core(),
        node.admission(),
        node.backups(),
        node.watches(),
        node.stateIndex(),
        node.hasOldRules(),
        new ClientAccess<>(Codec.utf8(), Map.of(), Map.of(), false, Map.of())));
    SessionCommand command = new SessionCommand(new SessionId(1, 7), 1, 1, Bytes.utf8("x"));
    List<ClientResponse> answers = new ArrayList<>();
    router.onRequest(
        new ClientRequest(GroupId.FIRST, 1_000, new ClientRequest.Propose(command)).toBytes(),
        ClientRole.CLIENT,
        answer -> answers.add(ClientResponse.fromBytes(answer)));
    server.workers.runAll();

    assertThat(answers).singleElement().satisfies(answer -> {
      assertThat(answer.content().toUtf8()).contains(text);
      assertThat(answer.outcome()).isEqualTo(outcome);
    });
  }

  private void fillDisk() {
    server.served().core().tell(new Input.DiskFull(true));
    server.workers.runAll();
  }

  @Test
  @DisplayName("a follower whose state machine hangs")
  void hungFollower() {
    server.workers.hold("apply");
    receive(1, "x");
    server.workers.pass(Duration.ofSeconds(3).toNanos());
    receive(1, "x");

    assertAnswer(Outcome.TRY_AGAIN, "makes no progress");
  }

  @Test
  @DisplayName("a follower whose disk is full")
  void fullFollower() {
    receive(1, "x");
    fillDisk();

    assertAnswer(Outcome.TRY_AGAIN, "are full");
  }

  @Test
  @DisplayName("a leader whose disk is full")
  void fullLeader() {
    server = new SteppedNode(SMALL, Codec.utf8(), A).leading();
    fillDisk();

    assertAnswer(Outcome.OVERLOADED, "are full");
  }

  @Test
  @DisplayName("a follower whose disk is behind")
  void slowFollower() {
    server.workers.hold("log-writer");
    receive(0, LARGE, LARGE);

    assertAnswer(Outcome.TRY_AGAIN, "maxPendingBytes");
  }
}
