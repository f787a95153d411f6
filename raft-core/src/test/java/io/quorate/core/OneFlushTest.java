// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Several inputs in one flush. A later input may remove the entries of an earlier one. */
class OneFlushTest {
  private static List<Long> acknowledged(List<Message> messages) {
    return messages.stream()
        .filter(AppendEntriesResponse.class::isInstance)
        .map(message -> ((AppendEntriesResponse) message).result())
        .filter(Accepted.class::isInstance)
        .map(result -> ((Accepted) result).matchIndex())
        .toList();
  }

  @Test
  @DisplayName("D4: a follower does not acknowledge entries that a new leader has replaced")
  void truncated() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    server.receiveAppend(B, 1, new EntryId(1, 1), 0, entry(2, 1), entry(3, 1));
    server.receiveAppend(C, 2, new EntryId(1, 1), 0, entry(2, 2));
    List<Effect> effects = server.flush();

    assertThat(acknowledged(sent(effects))).isEmpty();
    assertThat(acknowledged(sentAfterWrite(effects))).containsExactly(1L, 2L);
    assertThat(sentAfterWrite(effects)).extracting(Message::to).containsExactly(B, C);
    assertThat(only(Effect.Persist.class, effects))
        .singleElement()
        .satisfies(
            persist -> assertThat(persist.entries()).containsExactly(entry(1, 1), entry(2, 2)));
  }

  @Test
  @DisplayName("D4, S3: a follower does not acknowledge entries that a snapshot has replaced")
  void installed() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    server.receiveAppend(B, 1, new EntryId(1, 1), 0, entry(2, 1), entry(3, 1));
    server.receiveVoteRequest(C, 2, new EntryId(9, 1));
    SnapshotMetadata snapshot = new SnapshotMetadata(new EntryId(2, 2), voters(A, B, C), 0);
    server.receive(new InstallSnapshot(LogId.FIRST, C, A, 2, 1, snapshot));
    List<Effect> effects = server.flush();

    assertThat(acknowledged(sent(effects))).isEmpty();
    assertThat(acknowledged(sentAfterWrite(effects))).containsExactly(1L);
    assertThat(sentAfterWrite(effects)).anyMatch(RequestVoteResponse.class::isInstance);
    assertThat(only(Effect.Persist.class, effects)).singleElement().satisfies(persist -> {
      assertThat(persist.base()).isEqualTo(snapshot);
      assertThat(persist.entries()).isEmpty();
    });
  }

  @Test
  @DisplayName("a server that installs a snapshot cannot campaign before the write has ended")
  void campaignsAfterInstalling() {
    Server server = new Server();
    SnapshotMetadata snapshot = new SnapshotMetadata(new EntryId(2, 1), voters(A, B, C), 0);
    server.receive(new InstallSnapshot(LogId.FIRST, C, A, 1, 1, snapshot));
    server.flush();
    server.step(new Input.ElectionTimeout());
    assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);

    server.completeWrites();
    server.step(new Input.ElectionTimeout());
    assertThat(server.core.status().role()).isEqualTo(RaftRole.CANDIDATE);
  }
}
