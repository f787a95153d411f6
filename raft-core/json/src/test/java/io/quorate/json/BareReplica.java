// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Entry;
import io.quorate.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** A typed state machine that gets the calls of a server, without the checks of the test tools. */
final class BareReplica<S> {
  final TypedService<S> service;
  final TypedStateMachine<S> machine;
  private long index;
  private Instant time = Instant.ofEpochSecond(1_000_000);

  BareReplica(TypedService<S> service) {
    this.service = service;
    machine = service.newStateMachine();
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

  /** Returns the reply to a copy of the command, or nothing if the command throws. */
  Optional<Bytes> apply(TypedCommand<S, ?> command) {
    var codec = service.commandCodec();
    try {
      return Optional.of(
          machine.apply(new Entry<>(index, 1, time, codec.decode(codec.encode(command)), 1)));
    } catch (Exception e) {
      return Optional.empty();
    }
  }

  String ask(TypedQuery<S, ?> query) {
    return machine.answer(query).toUtf8();
  }

  void restoreFrom(BareReplica<S> other) throws IOException {
    var out = new ByteArrayOutputStream();
    other.machine.snapshot().writeTo(out);
    machine.restore(new ByteArrayInputStream(out.toByteArray()));
  }
}
