// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.track;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.NodeStoppedException;
import io.quorate.client.ChangesFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.apply.NoStateMachine;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.runtime.remote.ServedNode;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.session.SessionOpening;
import io.quorate.spi.ClientRole;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ChangeFeedTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static LogEntry command(long index, long sequence, String command) {
    SessionId session = new SessionId(1, 7);
    return new LogEntry(
        index,
        1,
        EntryKind.SESSION_COMMAND,
        SessionCommand.payload(session, sequence, 1, Bytes.utf8(command)));
  }

  private static TrackedRequest<Changes<String>> changes(SteppedNode node, long from) {
    return track("changes", node.node.changes(from, SECOND));
  }

  private static List<String> commands(TrackedRequest<Changes<String>> request) {
    return request.result().entries().stream().map(Entry::command).toList();
  }

  @Test
  @DisplayName("A15: a repeated command is there once, and entries of the library are not there")
  void repetitions() {
    SteppedNode node = new SteppedNode(A, B, C);
    Bytes opening = new SessionOpening(7, SessionLimits.CLIENTS).toBytes();
    node.append(
        B,
        1,
        EntryId.NONE,
        6,
        new LogEntry(1, 1, EntryKind.OPEN_SESSION, opening),
        command(2, 1, "x"),
        command(3, 1, "x"),
        command(4, 2, "y"),
        new LogEntry(5, 1, EntryKind.COMMAND, Bytes.utf8("z")),
        command(6, 2, "y"));
    TrackedRequest<Changes<String>> all = changes(node, 1);
    TrackedRequest<Changes<String>> some = changes(node, 3);
    TrackedRequest<Changes<String>> none = changes(node, 6);
    node.workers.runAll();

    assertThat(node.applied).containsExactly("x", "y", "z");
    assertThat(commands(all)).containsExactly("x", "y", "z");
    assertThat(all.result().next()).isEqualTo(7);
    assertThat(commands(some)).containsExactly("y", "z");
    assertThat(none.future()).isNotDone();
    node.workers.pass(2 * SECOND.toNanos());
    assertThat(none.result().entries()).isEmpty();
    assertThat(none.result().next()).isEqualTo(7);
  }

  @Test
  @DisplayName("a witness has applied no commands, so it refuses requests for them")
  void witness() {
    SteppedNode node = new SteppedNode(Codec.utf8(), new NoStateMachine<>());
    assertThat(changes(node, 1).failure()).hasMessageContaining("a is a witness");
  }

  @Test
  @DisplayName("remote readers share the commands, and the log reader does not write their answers")
  void remoteReaders() {
    SteppedNode node = new SteppedNode(Codec.utf8()).leading();
    node.propose("x");
    node.workers.runAll();
    ServedNode<String, String> served = node.served();
    TrackedRequest<Changes<Bytes>> first =
        track("first", served.admission().encodedChanges(Cursor.bare(0), SECOND));
    TrackedRequest<Changes<Bytes>> second =
        track("second", served.admission().encodedChanges(Cursor.bare(0), SECOND));
    node.workers.runAll();
    assertThat(first.result().entries()).hasSize(1).isSameAs(second.result().entries());

    ClientRequestRouter clients = node.newRouter();
    clients.serve(new ServedNode<>(
        served.api(),
        served.core(),
        served.admission(),
        served.backups(),
        served.watches(),
        served.stateIndex(),
        served.hasOldRules(),
        new ClientAccess<>(Codec.utf8(), Map.of(), Map.of(), true, Map.of())));
    List<ClientResponse> answers = new ArrayList<>();
    clients.onRequest(
        new ClientRequest(GroupId.FIRST, 1000, new ClientRequest.ReadChanges(1)).toBytes(),
        ClientRole.ANYBODY,
        answer -> answers.add(ClientResponse.fromBytes(answer)));
    node.workers.run("clients");
    node.workers.run("loop");
    node.workers.run("log-reader");
    assertThat(answers).isEmpty();
    node.workers.run("clients");
    assertThat(answers)
        .singleElement()
        .satisfies(answer -> assertThat(answer.outcome()).isEqualTo(Outcome.DONE))
        .satisfies(answer -> assertThat(ChangesFormat.read(answer.content(), Codec.utf8()))
            .extracting(Entry::command)
            .containsExactly("x"));
  }

  @Test
  @DisplayName("requests without an answer need no memory after their end")
  void manyReaders() {
    SteppedNode node = new SteppedNode(A, B, C);
    for (int round = 0; round < 3; round++) {
      List<TrackedRequest<Changes<String>>> readers = new ArrayList<>();
      for (int i = 0; i < 2000; i++) {
        readers.add(changes(node, 100 + i));
      }
      assertThat(node.node.metrics().pendingBytes()).isEqualTo(2000 * PendingFeedRead.WEIGHT);
      node.workers.runAll();
      node.workers.pass(2 * SECOND.toNanos());
      assertThat(readers).allMatch(reader -> reader.result().entries().isEmpty());
      assertThat(node.node.metrics().pendingBytes()).isZero();
    }
    TrackedRequest<Changes<String>> reader = changes(node, 1);
    node.append(B, 1, EntryId.NONE, 1, new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("x")));
    node.workers.runAll();
    assertThat(commands(reader)).containsExactly("x");
    assertThat(node.node.metrics().pendingBytes()).isZero();
  }

  @Test
  @DisplayName("the server forgets the answers to a reader, although an earlier one still waits")
  void answersAreForgotten() {
    SteppedNode node = new SteppedNode(Codec.utf8()).leading();
    node.propose("x".repeat(1 << 20));
    node.workers.runAll();
    TrackedRequest<Changes<String>> waiting = changes(node, 4);
    List<WeakReference<Changes<String>>> answers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      TrackedRequest<Changes<String>> reader = changes(node, 1);
      node.workers.runAll();
      answers.add(new WeakReference<>(reader.result()));
    }
    System.gc();
    assertThat(answers).filteredOn(answer -> answer.get() != null).hasSizeLessThan(20);
    assertThat(waiting.future()).isNotDone();
  }

  @Test
  @DisplayName("a request fails if the codec or the disk fails, and when the server is closed")
  void failures() {
    SteppedNode node = new SteppedNode(Codec.utf8()).leading();
    node.propose("x");
    node.workers.runAll();
    TrackedRequest<Changes<String>> waiting = changes(node, 4);
    node.storage.failReadsWith(new IOException("broken disk"));
    TrackedRequest<Changes<String>> reading = changes(node, 1);
    node.workers.runAll();

    assertThat(reading.failure())
        .isInstanceOf(NodeStoppedException.class)
        .hasMessageContaining("broken disk");
    assertThat(waiting.failure()).isInstanceOf(NodeStoppedException.class);
    assertThat(changes(node, 1).future()).isNotDone();
    node.workers.runAll();
    node.node.close();
    assertThat(node.node.metrics().pendingBytes()).isZero();
  }
}
