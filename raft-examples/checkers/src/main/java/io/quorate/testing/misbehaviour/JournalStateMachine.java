// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that keeps all commands in order. The answer to a command is its position, which
 * must be the same on every server.
 */
final class JournalStateMachine implements StateMachine<String, Integer>, Codec<String> {
  /** Prefix of the commands that can set off a trigger. */
  static final String MARK = "marked ";

  /** Prefix of the commands for which {@link #apply} throws an exception on every server. */
  static final String IMPOSSIBLE = "impossible ";

  /** Bytes at the end of each snapshot that {@link #restore} does not read. */
  private static final int PADDING = 200_000;

  private static final List<RuntimeException> FAILURES = List.of(
      new IllegalStateException("impossible"),
      new Unprintable(new IllegalStateException("no message")),
      new Unprintable(new Unprintable(new IllegalStateException("no message"))));

  private final MisbehaviourTrigger trigger;
  private final List<String> commands = new ArrayList<>();
  private final AtomicInteger openCaptures = new AtomicInteger();

  JournalStateMachine(MisbehaviourTrigger trigger) {
    this.trigger = trigger;
  }

  /** Returns all commands. Only queries of the node call this method. */
  List<String> commands() {
    return List.copyOf(commands);
  }

  /** Returns the number of captures that the library has not closed yet. */
  int openCaptures() {
    return openCaptures.get();
  }

  @Override
  public Bytes encode(String command) {
    pass(UserCode.ENCODE, command);
    return Bytes.utf8(command);
  }

  @Override
  public String decode(Bytes bytes) {
    String command = bytes.toUtf8();
    pass(UserCode.DECODE, command);
    return command;
  }

  @Override
  public void validate(String command) {
    pass(UserCode.VALIDATE, command);
  }

  /** Fails on an interrupted thread, like a state machine with its state in files. */
  @Override
  public Integer apply(Entry<String> entry) {
    if (Thread.currentThread().isInterrupted()) {
      throw new UncheckedIOException(new ClosedByInterruptException());
    }
    if (entry.command().startsWith(IMPOSSIBLE)) {
      throw FAILURES.get((int) (entry.index() % FAILURES.size()));
    }
    pass(UserCode.APPLY, entry.command());
    commands.add(entry.command());
    return commands.size();
  }

  /** Returns whether a command failed because {@link #apply} threw an exception. */
  static boolean isFailure(@Nullable Throwable failure) {
    return failure instanceof CommandFailedException failed
        && failed.getCause() instanceof RuntimeException cause
        && FAILURES.contains(cause);
  }

  private void pass(UserCode code, String command) {
    if (command.startsWith(MARK)) {
      trigger.pass(code);
    }
  }

  @Override
  public Capture snapshot() {
    trigger.pass(UserCode.SNAPSHOT);
    List<String> captured = commands();
    openCaptures.incrementAndGet();
    return new Capture() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        GZIPOutputStream zip = new GZIPOutputStream(out);
        DataOutputStream data = new DataOutputStream(zip);
        data.writeInt(captured.size());
        for (String command : captured) {
          data.writeUTF(command);
        }
        data.flush();
        zip.finish();
        out.write(new byte[PADDING]);
        trigger.pass(UserCode.WRITE_CAPTURE, data);
      }

      @Override
      public void close() {
        openCaptures.decrementAndGet();
        trigger.pass(UserCode.CLOSE_CAPTURE);
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(new GZIPInputStream(in));
    commands.clear();
    int size = data.readInt();
    for (int i = 0; i < size; i++) {
      commands.add(data.readUTF());
    }
    trigger.pass(UserCode.RESTORE, data);
    trigger.pass(UserCode.RESTORE_AT_START, data);
  }
}
