// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The sources from which a server gets the time of its entries (K9). */
class EntryTimeTest {
  private static Stream<Message> sent(List<Effect> effects) {
    return Stream.concat(
        only(Effect.Send.class, effects).stream().flatMap(send -> send.messages().stream()),
        only(Effect.Persist.class, effects).stream().flatMap(write -> write.thenSend().stream()));
  }

  /** Lets a server win the election with the vote of b, and returns its first entry. */
  private static Effect.Persist firstEntry(Server server, long clockOfB) {
    server.step(new Input.ElectionTimeout());
    server.flush();
    server.completeWrites();
    long term = server.core.status().term();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, term, true, 0, clockOfB));
    return only(Effect.Persist.class, server.flush()).get(0);
  }

  @Test
  @DisplayName("votes and answers to appends contain the clock of their sender")
  void tellsItsClock() {
    Server server = new Server();
    server.step(new Input.ClockRead(5000));
    server.receiveVoteRequest(B, 1, EntryId.NONE);
    server.now = 3_000_000;
    server.receiveAppend(C, 2, EntryId.NONE, 0);
    List<Message> messages = sent(server.flush()).toList();

    assertThat(messages)
        .filteredOn(RequestVoteResponse.class::isInstance)
        .allMatch(vote -> ((RequestVoteResponse) vote).clockMillis() == 5000);
    assertThat(messages)
        .filteredOn(AppendEntriesResponse.class::isInstance)
        .singleElement()
        .matches(answer -> ((AppendEntriesResponse) answer).report().clockMillis() == 5003);
  }

  @Test
  @DisplayName("the first entry of a leader already has the time of a majority")
  void votesTellTheTime() {
    Server server = new Server();
    server.step(new Input.ClockRead(9000));
    Effect.Persist write = firstEntry(server, 5000);

    assertThat(write.entries()).extracting(LogEntry::time).containsExactly(5000L);
    assertThat(write.hardState()).isNotNull().matches(state -> state.entryTime() == 5000);
  }

  @Test
  @DisplayName("asking for the time of the cluster does not move the time of entries")
  void clusterTime() {
    Server server = new Server();
    server.step(new Input.ClockRead(9000));
    Effect.Persist write = firstEntry(server, 5000);

    assertThat(server.core.lastIndex()).isEqualTo(write.entries().get(0).index());
    assertThat(server.core.clusterTime(server.now + 7_000_000)).isEqualTo(5007);
    assertThat(server.core.entryTime()).isEqualTo(5000);
  }

  @Test
  @DisplayName("a new leader does not rely on clocks that it heard in an earlier leadership")
  void forgetsOldClocks() {
    Server server = new Server();
    server.step(new Input.ClockRead(5000));
    server.becomeLeader();
    FollowerReport wrong = new ReportBuilder().clockMillis(9000).build();
    server.receive(
        new AppendEntriesResponse(LogId.FIRST, C, A, 1, 2, 0, new Accepted(0), 0, wrong));
    server.receiveAppend(B, 2, EntryId.NONE, 0);
    server.flush();
    server.completeWrites();

    // The clock of c is right again, and the one of b is wrong now.
    server.now = 3_000_000;
    assertThat(firstEntry(server, 9000).entries())
        .extracting(LogEntry::time)
        .containsExactly(5003L);
  }

  @Test
  @DisplayName("a leader continues from the time on its disk")
  void continuesAfterRestart() {
    HardState before = new HardState(
        1,
        null,
        0,
        0,
        0,
        0,
        List.of(),
        HardState.INITIAL.cluster(),
        HardState.INITIAL.fork(),
        8000);
    RecoveredLog log = Server.storedLog(before, 1);
    Server server = new Server(Server.options(), log);

    assertThat(firstEntry(server, 5000).entries()).allMatch(entry -> entry.time() == 8000);
  }

  @Test
  @DisplayName("a leader continues from the time of the snapshot that it has received")
  void continuesAfterSnapshot() {
    Server server = new Server();
    SnapshotMetadata snapshot =
        new SnapshotMetadata(new EntryId(7, 1), voters(A, B, C), 0).at(8000);
    server.receive(new InstallSnapshot(LogId.FIRST, C, A, 1, 1, snapshot));
    server.flush();
    server.completeWrites();
    server.flush();
    server.step(new Input.Restored(7));
    server.flush();

    assertThat(firstEntry(server, 5000).entries()).allMatch(entry -> entry.time() == 8000);
    server.step(new Input.Applied(7));
    SnapshotMetadata own = server.core.snapshotAt(7);
    assertThat(own).isNotNull().matches(taken -> taken.time() == 8000);
  }
}
