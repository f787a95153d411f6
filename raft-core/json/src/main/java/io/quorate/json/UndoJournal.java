// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.json.format.Footprint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of an earlier state and the calls since, from which {@link Undo} rebuilds the state.
 *
 * <p>The journal begins anew when its calls have cost about twice as much as that JSON, in bytes or
 * in time. So it takes a small share of the thread, and a rebuild costs about as much as a restore,
 * even if the commands are slow.
 *
 * @param <S> type of the state
 */
final class UndoJournal<S> {
  private static final byte[] NONE = {};

  /** Size of the largest JSON that is kept. Beyond it, a rebuild takes seconds. */
  private static final int MAX_STATE_BYTES = 16_000_000;

  private static final int MIN_ROOM = 64 << 10;

  /** Heap that a call needs beside its JSON. */
  private static final int BYTES_PER_CALL = 64;

  /** Time of a call that counts as much as a byte. */
  private static final int NANOS_PER_BYTE = 50;

  /**
   * A call of the application.
   *
   * @param command its JSON, because a command may put its own lists into the state, where they
   *     change. Empty for a timer.
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Call(byte[] command, CommandContext context) {}

  private final TypedService<S> service;
  private List<Call> calls = new ArrayList<>();

  /** The state before the calls, or empty if none could be kept. */
  private byte[] base = NONE;

  private String whyEmpty = "";

  /** Bytes that the calls may still cost. */
  private long room;

  /** The room of the last JSON, which doubles while none can be written. */
  private long fullRoom = MIN_ROOM;

  private long begunNanos;

  UndoJournal(TypedService<S> service) {
    this.service = service;
  }

  /** Forgets everything, so that the next call begins with the JSON of the state. */
  void clear() {
    pause("");
    room = 0;
  }

  /** Begins anew with the JSON of the present state, or pauses if that is too large. */
  void offer(byte[] json) {
    restart(json);
    if (json.length > MAX_STATE_BYTES) {
      pause("the state has more than 16 MB of JSON");
    }
  }

  /** Begins anew with the JSON of the present state. */
  void restart(byte[] json) {
    clear();
    base = json;
    fullRoom = Math.max(MIN_ROOM, 2L * json.length);
    room = fullRoom;
  }

  /** Keeps nothing until the calls have paid for another attempt. */
  private void pause(String why) {
    calls = new ArrayList<>();
    base = NONE;
    whyEmpty = why;
  }

  /** Notes a command, or a timer for null, before it runs. */
  void begin(S state, @Nullable TypedCommand<S, ?> command, CommandContext context) {
    try {
      if (room <= 0) {
        room = fullRoom;
        fullRoom = Math.min(2 * room, 2L * MAX_STATE_BYTES); // It stays only if the write fails.
        offer(service.state.write(state));
      }
      if (size() > 0) {
        byte[] json = command == null ? NONE : service.commands.json.write(command);
        calls.add(new Call(json, context));
        room -= json.length;
      }
    } catch (IOException | RuntimeException | VirtualMachineError e) {
      pause("JSON cannot write the state or a command: " + e.getClass().getName());
    }
    begunNanos = System.nanoTime();
  }

  /** Notes that the call has returned or has been refused. */
  void end() {
    room -= BYTES_PER_CALL + (System.nanoTime() - begunNanos) / NANOS_PER_BYTE;
  }

  /** Returns the size of the JSON of the earlier state, or 0 if there is none. */
  int size() {
    return base.length;
  }

  String whyEmpty() {
    return whyEmpty;
  }

  /** Removes the last call, which has thrown, and returns it. */
  Call removeLast() {
    return calls.remove(calls.size() - 1);
  }

  /** Returns a new state that has had all calls. */
  S rebuild(S live) throws IOException {
    S copy = service.state.decode(new ByteArrayInputStream(base));
    service.settings.setup.accept(copy);
    Footprint.requireSameResources(live, copy);
    for (Call call : calls) {
      repeat(call, copy);
    }
    return copy;
  }

  /** Makes a call again. */
  void repeat(Call call, S copy) throws IOException {
    Thread.interrupted(); // As on a server, no call gets the interrupt of an earlier one.
    if (call.command.length == 0) {
      var unused = service.settings.nextDeadline.apply(copy);
      service.settings.onTime.accept(copy, call.context.time());
      return;
    }
    try {
      var unused = service.commands.json.read(call.command).apply(copy, call.context);
    } catch (RefusedException expected) {
      // A refusal is a result, and its changes stay.
    }
  }
}
