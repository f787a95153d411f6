// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StrictChecks;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;

/** A typed state machine that gets the calls of a server, without the checks of the test tools. */
final class BareReplica<S> {
  static final Instant START = Instant.ofEpochSecond(1_000_000);

  final TypedService<S> service;
  final TypedStateMachine<S> machine;
  final StrictChecks strict;
  private long index;
  private Instant time = START;

  BareReplica(TypedService<S> service) {
    this(service, Rules.CURRENT);
  }

  BareReplica(TypedService<S> service, Rules rules) {
    this.service = service;
    machine = service.newStateMachine();
    strict = StateMachineHooks.strictChecks(machine);
    StateMachineHooks.useRules(machine, rules);
  }

  /** Runs all further calls as a replay does. */
  BareReplica<S> withoutStrictChecks() {
    strict.setOn(false);
    return this;
  }

  /** Moves on to the next entry, and fires the timers that are due before it. */
  BareReplica<S> after(long millis) {
    index++;
    time = time.plusMillis(millis);
    while (machine.nextDeadline() != null && !machine.nextDeadline().isAfter(time)) {
      machine.onTime(time);
    }
    return this;
  }

  /** Returns the reply to a copy of the command. */
  String apply(TypedCommand<S, ?> command) {
    var codec = service.commandCodec();
    return machine
        .apply(new Entry<>(index, 1, time, codec.decode(codec.encode(command)), 1))
        .toUtf8();
  }

  /** Returns the reply to a command, or the class of its exception. */
  String outcomeOf(TypedCommand<S, ?> command) {
    try {
      return apply(command);
    } catch (RuntimeException | StackOverflowError e) {
      boolean isVerdict =
          String.valueOf(e.getMessage()).contains(" would change ") || strict.failure() != null;
      return "failed: " + (isVerdict ? e.getMessage() : e.getClass());
    }
  }

  String ask(TypedQuery<S, ?> query) {
    return machine.answer(query).toUtf8();
  }

  void restoreFrom(BareReplica<S> other) throws IOException {
    machine.restore(new ByteArrayInputStream(bytesOf(other.machine.snapshot())));
  }

  static byte[] bytesOf(StateMachine.Capture capture) throws IOException {
    var out = new ByteArrayOutputStream();
    try (capture) {
      capture.writeTo(out);
    }
    return out.toByteArray();
  }
}
