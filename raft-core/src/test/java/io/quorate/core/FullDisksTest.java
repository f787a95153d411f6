// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Refusal;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The behaviour of servers whose disks have no room for further commands (F15). */
class FullDisksTest {
  /** Returns a leader whose first entry is committed on all servers. */
  private static Server leader() {
    Server server = new Server().becomeLeader();
    answer(server, B, 1, false);
    answer(server, C, 1, false);
    server.flush();
    return server;
  }

  /** Receives the answer of a follower that has stored and applied all entries up to this index. */
  private static void answer(Server server, NodeId follower, long matchIndex, boolean diskFull) {
    server.receive(new AppendEntriesResponse(
        LogId.FIRST,
        follower,
        A,
        server.core.status().term(),
        follower.equals(B) ? 1 : 2,
        0,
        new Accepted(matchIndex),
        0,
        new ReportBuilder().lastApplied(matchIndex).diskFull(diskFull).build()));
  }

  /** Returns the commands that a follower receives. */
  private static List<String> commandsTo(NodeId follower, List<Effect> effects) {
    return sent(effects).stream()
        .filter(message -> message.to().equals(follower))
        .filter(AppendEntries.class::isInstance)
        .flatMap(message -> ((AppendEntries) message).entries().stream())
        .map(LogEntry::payload)
        .map(payload -> payload.toUtf8())
        .toList();
  }

  private static List<Refusal> refusals(List<Effect> effects) {
    return only(Effect.ProposalsRefused.class, effects).stream()
        .map(Effect.ProposalsRefused::reason)
        .toList();
  }

  private static List<NodeId> askedToLead(List<Effect> effects) {
    return sent(effects).stream()
        .filter(TimeoutNow.class::isInstance)
        .map(Message::to)
        .toList();
  }

  @Test
  @DisplayName("a follower with a full disk says so, and still takes what its leader sends")
  void follower() {
    Server server = new Server();
    server.step(new Input.DiskFull(true));
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));

    assertThat(sentAfterWrite(server.flush())).singleElement().satisfies(message -> {
      AppendEntriesResponse answer = (AppendEntriesResponse) message;
      assertThat(answer.result()).isEqualTo(new Accepted(1));
      assertThat(answer.report().diskFull()).isTrue();
    });
    assertThat(server.core.status().diskFull()).isTrue();
  }

  @Test
  @DisplayName("a follower with a full disk receives commands again when it has room")
  void fullFollower() {
    Server server = leader();
    answer(server, C, 1, true);
    server.propose("x");
    List<Effect> effects = server.flush();
    assertThat(commandsTo(B, effects)).containsExactly("x");
    assertThat(commandsTo(C, effects)).isEmpty();

    answer(server, C, 1, false);
    assertThat(commandsTo(C, server.flush())).containsExactly("x");
  }

  @Test
  @DisplayName("if no majority has room, only the commands that are already in the log continue")
  void fullMajority() {
    Server server = leader();
    answer(server, C, 1, true);
    server.propose("x");
    server.flush();
    answer(server, B, 1, true);
    server.propose("y");
    List<Effect> effects = server.flush();
    assertThat(refusals(effects)).containsExactly(Refusal.DISK_FULL);
    assertThat(commandsTo(C, effects)).containsExactly("x");

    server.completeWrites();
    answer(server, C, 2, true);
    server.flush();
    assertThat(server.core.status().commitIndex()).isEqualTo(2);
    answer(server, B, 2, false);
    server.propose("z");
    assertThat(refusals(server.flush())).isEmpty();
  }

  @Test
  @DisplayName("a full follower that lacks committed commands does not receive them")
  void fullFollowerFarBehind() {
    Server server = leader();
    answer(server, C, 1, true);
    server.propose("x");
    server.flush();
    server.completeWrites();
    answer(server, B, 2, true);
    server.flush();
    assertThat(server.core.status().commitIndex()).isEqualTo(2);
    answer(server, C, 1, true);
    assertThat(commandsTo(C, server.flush())).isEmpty();
  }

  @Test
  @DisplayName("a follower that does not answer cannot replace one whose disk is full")
  void silentFollower() {
    Server server = leader();
    server.now += T;
    answer(server, C, 1, true);
    server.propose("x");
    assertThat(refusals(server.flush())).containsExactly(Refusal.DISK_FULL);
    answer(server, B, 1, false);
    server.propose("x");
    assertThat(refusals(server.flush())).isEmpty();
  }

  @Test
  @DisplayName("a leader with a full disk hands over to a voter that has room")
  void fullLeader() {
    Server server = leader();
    answer(server, C, 1, true);
    server.step(new Input.DiskFull(true));
    assertThat(askedToLead(server.flush())).containsExactly(B);
  }

  @Test
  @DisplayName("if no transfer succeeds, a leader with a full disk answers reads in between")
  void failedTransfer() {
    Server server = leader();
    server.step(new Input.DiskFull(true));
    assertThat(askedToLead(server.flush())).hasSize(1);
    server.now += T;
    server.step(new Input.TimePassed());
    answer(server, B, 1, false);
    assertThat(askedToLead(server.flush())).isEmpty();
    server.propose("x");
    assertThat(refusals(server.flush())).containsExactly(Refusal.DISK_FULL);

    server.now += 9 * T;
    answer(server, B, 1, false);
    assertThat(askedToLead(server.flush())).containsExactly(B);
  }

  @Test
  @DisplayName("a leader with a full disk stays if no other voter has room")
  void nobodyHasRoom() {
    Server server = leader();
    answer(server, B, 1, true);
    answer(server, C, 1, true);
    server.step(new Input.DiskFull(true));
    assertThat(askedToLead(server.flush())).isEmpty();
    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("a server whose disk becomes full takes one snapshot, to shorten its log")
  void snapshot() {
    Server server = leader();
    server.step(new Input.Applied(1));
    server.step(new Input.DiskFull(true));
    server.step(new Input.DiskFull(true));
    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).hasSize(1);
  }
}
