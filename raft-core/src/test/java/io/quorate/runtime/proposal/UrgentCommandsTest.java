// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.client.UrgentCommands;
import io.quorate.message.Message;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ProposeResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.runtime.SteppedNode;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The limits of a server, as urgent commands meet them. These commands begin with "!". */
class UrgentCommandsTest {
  private static final RaftConfig SMALL = SteppedNode.CONFIG.toBuilder()
      .maxCommandBytes(128 << 10)
      .maxPendingBytes(128 << 10)
      .build();
  private static final String LARGE = "x".repeat(100 << 10);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private SteppedNode node = new SteppedNode(SMALL, new Marking(), A, B, C);
  private long request;

  private static final class Marking implements Codec<String>, UrgentCommands {
    @Override
    public Bytes encode(String command) {
      return Bytes.utf8(command);
    }

    @Override
    public String decode(Bytes bytes) {
      return bytes.toUtf8();
    }

    @Override
    public boolean isUrgent(Bytes command) {
      return command.size() > 0 && command.asByteBuffer().get() == '!';
    }
  }

  @Test
  @DisplayName("an urgent command passes maxPendingBytes, up to a reserve that it gives back")
  void pendingBytes() {
    node = new SteppedNode(SMALL, new Marking(), A).leading();
    for (int round = 0; round < 2; round++) {
      node.propose(LARGE);
      assertThat(node.propose(LARGE).failure()).isInstanceOf(OverloadedException.class);
      var urgent = Stream.generate(() -> node.propose("!" + LARGE)).limit(20).toList();
      assertThat(node.propose("!" + LARGE).failure()).isInstanceOf(OverloadedException.class);
      node.workers.runAll();
      assertThat(urgent).allMatch(command -> command.result().index() > 0);
    }
    assertThat(node.applied).hasSize(42);
  }

  @Test
  @DisplayName("the urgent commands of remote clients, and their new sessions, pass it too")
  void pendingBytesOfClients() {
    var admission = node.leading().served().admission();
    String filling = "x".repeat((128 << 10) - 200);
    admission.prepareEncoded(EntryKind.SESSION_COMMAND, numbered(filling), MINUTE);

    assertThatThrownBy(
            () -> admission.prepareEncoded(EntryKind.SESSION_COMMAND, numbered("x"), MINUTE))
        .isInstanceOf(OverloadedException.class);
    assertThat(admission
            .prepareEncoded(EntryKind.SESSION_COMMAND, numbered("!"), MINUTE)
            .future())
        .isNotDone();
    assertThat(admission
            .prepareEncoded(EntryKind.OPEN_SESSION, Bytes.EMPTY, MINUTE)
            .future())
        .isNotDone();
  }

  @Test
  @DisplayName("a leader whose disk is behind takes urgent commands, but not without a bound")
  void unwrittenEntries() {
    node.leading();
    for (int round = 0; round < 2; round++) {
      node.workers.hold("log-writer");
      assertThat(forward(LARGE, LARGE)).containsExactly(Result.APPENDED);
      assertThat(forward("x")).containsExactly(Result.OVERLOADED);
      assertThat(forward("!", "x")).containsExactly(Result.OVERLOADED);
      assertThat(node.propose("x").failure()).isInstanceOf(OverloadedException.class);
      assertThat(node.propose("!").future()).isNotDone();
      for (int i = 0; i < 21; i++) {
        assertThat(forward("!" + LARGE)).containsExactly(Result.APPENDED);
      }
      assertThat(forward("!")).containsExactly(Result.OVERLOADED);
      assertThat(node.propose("!").failure()).isInstanceOf(OverloadedException.class);
      node.workers.release("log-writer");
      node.workers.runAll();
    }
  }

  @Test
  @DisplayName("a leader whose inbox is full drops forwarded commands, but no urgent ones")
  void inbox() {
    RaftConfig config = SteppedNode.CONFIG;
    node = new SteppedNode(config, new Marking(), A, B, C).leading();
    deliver("x".repeat((int) (4 * config.maxInflightBytes())));
    deliver("x");
    deliver("!");

    assertThat(sent(ProposeResponse.class).map(ProposeResponse::request)).containsExactly(1L, 3L);
  }

  @Test
  @DisplayName("a follower forwards urgent commands in their own message, beside a full window")
  void forwardingWindow() {
    node = new SteppedNode(SteppedNode.CONFIG, new Marking(), A, B, C);
    LogEntry first = new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY);
    node.append(B, 1, EntryId.NONE, 1, first);
    node.propose("x");
    Bytes opening = sent(Propose.class).toList().get(0).commands().get(0);
    node.append(B, 1, first.id(), 2, new LogEntry(2, 1, EntryKind.OPEN_SESSION, opening));
    for (int size = 1 << 19; size > 0; size /= 2) {
      for (int i = 0; i < 9; i++) {
        node.propose("x".repeat(size));
        node.workers.runAll();
      }
    }
    node.transport.takeSent();

    node.propose("a");
    node.propose("!b");
    node.propose("c");

    assertThat(sent(Propose.class)
            .flatMap(message -> message.commands().stream())
            .map(payload -> SessionCommand.commandIn(payload).toUtf8()))
        .containsExactly("!b");
  }

  private static Bytes numbered(String command) {
    return new SessionCommand(new SessionId(1, 7), 1, 1, Bytes.utf8(command)).toBytes();
  }

  private void deliver(String... commands) {
    node.transport.deliver(new Propose(
        LogId.FIRST,
        B,
        A,
        node.node.status().term(),
        ++request,
        false,
        EntryKind.SESSION_COMMAND,
        Stream.of(commands).map(UrgentCommandsTest::numbered).toList()));
  }

  private List<Result> forward(String... commands) {
    deliver(commands);
    return sent(ProposeResponse.class).map(ProposeResponse::result).toList();
  }

  private <T extends Message> Stream<T> sent(Class<T> type) {
    node.workers.runAll();
    return node.transport.takeSent().stream().filter(type::isInstance).map(type::cast);
  }
}
