// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.CommandFailedException;
import io.quorate.RaftNode;
import io.quorate.StateMachine.Capture;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.json.Caller;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedStateMachine;
import io.quorate.json.formats.Library.Content;
import io.quorate.json.formats.Library.Event;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** The only server of a {@link Library}. */
final class LibraryServer implements AutoCloseable {
  private static final NodeId SELF = NodeId.of("n1");

  /** Whether the state fails the check with which a leader finishes the upgrade. */
  private static final AtomicBoolean KEEPS_OLD_RULES = new AtomicBoolean();

  final TypedStateMachine<Library> machine = Library.SERVICE.newStateMachine();
  final RaftNode<TypedCommand<Library, ?>, Bytes> node;
  final Caller<Library> caller;

  LibraryServer(Path data) throws IOException {
    this(data, /* keepsOldRules= */ false);
  }

  LibraryServer(Path data, boolean keepsOldRules) throws IOException {
    KEEPS_OLD_RULES.set(keepsOldRules);
    var builder = machine
        .nodeBuilder()
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data)
        .config(Steady.ALONE);
    node = (Files.exists(data) ? builder.restart() : builder.bootstrap(List.of(SELF))).start();
    caller = machine.caller(node);
  }

  /** Runs in the state's constructor. */
  static void onNewState() {
    if (KEEPS_OLD_RULES.get()
        && StackWalker.getInstance()
            .walk(frames -> frames.anyMatch(
                frame -> frame.getMethodName().contains("snapshotForCurrentRules")))) {
      throw new IllegalStateException("the test keeps the old rules");
    }
  }

  /** Sends a command, or retries it and gets the answer that the replay has computed. */
  LibraryCall callOnce(String key, TypedCommand<Library, ?> command) {
    try {
      return LibraryCall.of(
          key, command, node.proposeOnce(key, command).join().result().toUtf8());
    } catch (CompletionException e) {
      if (e.getCause() instanceof CommandFailedException) {
        return LibraryCall.of(key, command, LibraryCall.FAILED);
      }
      throw e;
    }
  }

  /** Returns the state as a query sees it, its next timer, and its digest. */
  List<String> state() {
    List<String> lines = new ArrayList<>(caller.query(new Content()).join());
    lines.add("timer " + node.read(machine::nextDeadline).join());
    lines.add("digest " + digest());
    return lines;
  }

  long digest() {
    return node.read(machine::digest).join();
  }

  /** Returns what a snapshot stores of the state. */
  String json() throws IOException {
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    try (Capture capture = node.read(machine::snapshot).join()) {
      capture.writeTo(json);
    }
    return json.toString(UTF_8);
  }

  /** Returns the cursor before the next event. */
  String cursor() {
    return caller.list(new Content()).join().cursor();
  }

  /** Returns the events after a cursor, which fit into one page. */
  List<String> eventsAfter(String cursor) {
    return caller.events(Event.class, cursor, Await.LIMIT).join().all().stream()
        .map(Event::toString)
        .toList();
  }

  @Override
  public void close() {
    node.close();
  }
}
