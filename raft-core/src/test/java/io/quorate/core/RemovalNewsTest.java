// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.ReadIndex;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server concludes from a configuration that lacks it. */
class RemovalNewsTest {
  private static final NodeId D = NodeId.of("d");
  private static final EntryId ADDITION = new EntryId(100, 1);

  private static LogEntry configuration(long index, NodeId... voters) {
    return new LogEntry(index, 1, EntryKind.CONFIGURATION, voters(voters).toBytes());
  }

  /** Returns a server that b has added, and that has got the first entry. */
  private static Server joiner(CoreOptions options) {
    Server server = new Server(options, RecoveredLog.bootstrap(voters(B, C, D)));
    server.receiveAppend(B, 1, ADDITION, 0);
    server.receiveAppend(B, 1, EntryId.NONE, 1, configuration(1, B, C, D));
    server.settle();
    return server;
  }

  /** Lets an election timeout end, and returns whom the server asks. */
  private static List<NodeId> timeOut(Server server) {
    server.settle();
    server.pass(2 * T);
    List<Effect> effects = server.settle();
    return Stream.concat(sent(effects).stream(), Server.sentAfterWrite(effects).stream())
        .filter(Call.class::isInstance)
        .map(Message::to)
        .toList();
  }

  private static boolean believes(Server server, NodeId other, long removedAt) {
    server.receive(new Removed(LogId.FIRST, other, A, 1, 0, removedAt));
    return server.core.isRemoved();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("a server whose catch-up pauses asks until its leader reports a removal")
  void pause(boolean hasTimers) {
    Server server = joiner(Server.options().with(options -> options.electionTimers = hasTimers));
    for (int i = 0; i < 3; i++) {
      assertThat(timeOut(server)).containsExactly(B, C, D);
      assertThat(server.core.isRemoved()).isFalse();
    }
    assertThat(believes(server, B, 101)).isTrue();
    assertThat(timeOut(server)).isEmpty();
  }

  @Test
  @DisplayName("servers that have not heard of the addition prove no removal")
  void outdatedAnswers() {
    Server server = joiner(Server.options());
    timeOut(server);
    assertThat(List.of(B, C, D)).noneMatch(other -> believes(server, other, 99));
    assertThat(believes(server, C, 101)).isFalse();
    assertThat(believes(server, D, 101)).isTrue();
  }

  @Test
  @DisplayName("a server that restarts in its catch-up asks the voters")
  void restart() {
    Server server = new Server(Server.options(), RecoveredLog.bootstrap(voters(B, C, D)));
    assertThat(timeOut(server)).containsExactly(B, C, D);
    assertThat(server.core.isRemoved()).isFalse();
  }

  @Test
  @DisplayName("a server that is added again does not believe its earlier removal")
  void addedAgain() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    server.receiveAppend(B, 1, new EntryId(1, 1), 2, configuration(2, B, C));
    timeOut(server);
    assertThat(server.core.isRemoved()).isTrue();

    server.receive(new AppendEntries(LogId.FIRST, B, A, 1, 2, ADDITION, List.of(), 0, 0));
    timeOut(server);
    assertThat(server.core.isRemoved()).isFalse();
  }

  @Test
  @DisplayName("a leader that could not commit its own removal is not removed")
  void uncommitted() {
    Server server = new Server().becomeLeader();
    server.receiveAccepted(B, 1);
    server.flush();
    server.step(new Input.Change(() -> MembershipChange.NONE.remove(A)));
    server.step(new Input.StepDown());
    assertThat(timeOut(server)).containsExactly(B, C);
    assertThat(server.core.isRemoved()).isFalse();
  }

  @Test
  @DisplayName("a server that restarts during its removal learns of it, although commands follow")
  void restartDuringRemoval() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    server.receiveAppend(B, 1, new EntryId(1, 1), 3, configuration(2, B, C), entry(3, 1));
    timeOut(server);
    assertThat(server.core.isRemoved()).isTrue();
  }

  @Test
  @DisplayName("a removed server keeps the entry that proves it, until it is added again")
  void keepsTheProof() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), configuration(2, B, C), entry(3, 1));
    server.settle();
    server.step(new Input.Applied(3));
    server.compact(3);
    timeOut(server);
    assertThat(server.core.status().base().index()).isEqualTo(1);
    assertThat(server.core.isRemoved()).isTrue();

    server.receive(new AppendEntries(LogId.FIRST, B, A, 1, 2, ADDITION, List.of(), 0, 0));
    server.settle();
    assertThat(server.core.status().base().index()).isEqualTo(3);
  }

  @Test
  @DisplayName("a server that gets no answers asks rarely")
  void noAnswers() {
    Server server = joiner(Server.options());
    assertThat(IntStream.range(0, 24).filter(_ -> !timeOut(server).isEmpty())).hasSize(10);
  }

  @Test
  @DisplayName("a voter without a leader confirms no removal to a joiner")
  void outdatedVoter() {
    Server voter = new Server();
    voter.receiveAppend(B, 1, EntryId.NONE, 1, configuration(1, A, B, C));
    voter.settle();
    Message call = new Call(LogId.FIRST, D, A, 1);
    voter.receive(call);
    assertThat(sent(voter.flush())).hasAtLeastOneElementOfType(Removed.class);
    timeOut(voter);
    voter.receive(call);
    assertThat(sent(voter.flush())).doesNotHaveAnyElementsOfTypes(Removed.class);
    voter.receive(new ReadIndex(LogId.FIRST, D, A, 1, 7, 0));
    assertThat(sent(voter.flush())).as("for a read").hasAtLeastOneElementOfType(Removed.class);
  }
}
