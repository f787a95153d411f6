// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.model.Bytes;
import io.quorate.runtime.apply.Timers;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.worker.LargeStack;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A state machine outside any server, which gets the calls that a server would make. */
final class Specimen<C, R> implements Closeable {
  final StateMachine<C, R> machine;
  final Optional<TypedProbe> typed;
  private final Codec<C> codec;

  /** The outcome of a command that has thrown. */
  record Thrown(String exception) {}

  Specimen(StateMachine<C, R> machine, Codec<C> codec) {
    this.machine = machine;
    this.codec = codec;
    typed = JsonStateMachines.probeOf(machine);
  }

  TypedProbe probe() {
    return typed.orElseThrow();
  }

  /** Returns the next deadline, unless no entry can ever reach it. */
  @Nullable
  Instant deadline() {
    Instant next = machine instanceof TimedStateMachine<?, ?> timed ? timed.nextDeadline() : null;
    return next != null && next.isBefore(Instant.ofEpochMilli(Long.MAX_VALUE)) ? next : null;
  }

  /** Fires the next timer at its deadline, and returns whether there is one. */
  boolean fireNextTimer() {
    Instant deadline = deadline();
    if (deadline != null) {
      ((TimedStateMachine<?, ?>) machine).onTime(deadline);
    }
    return deadline != null;
  }

  /** Returns the position of the state before an entry. */
  static StatePosition before(Entry<?> entry) {
    return StatePosition.of("check", entry.index() - 1, entry.term(), entry.version());
  }

  static StatePosition after(Entry<?> entry) {
    return StatePosition.of("check", entry.index(), entry.term(), entry.version());
  }

  private void fireTimers(Entry<C> entry) {
    StateMachineHooks.beforeEntry(machine, entry.index(), entry.version());
    new Timers(machine).advanceTo(entry.time().toEpochMilli());
  }

  /** Fires the timers that are due, applies a copy of the command, and returns the outcome. */
  @Nullable
  Object apply(Entry<C> entry) throws Exception {
    fireTimers(entry);
    C command = codec.decode(codec.encode(entry.command()));
    Object outcome;
    try {
      outcome = machine.apply(
          new Entry<>(entry.index(), entry.term(), entry.time(), command, entry.version()));
      outcome = typed.isPresent() ? probe().decode(command, (Bytes) outcome) : outcome;
    } catch (RuntimeException e) {
      outcome = new Thrown(e.getClass().getName());
    }
    endBatch(after(entry));
    return outcome;
  }

  List<@Nullable Object> applyAll(List<Entry<C>> entries) throws Exception {
    List<@Nullable Object> outcomes = new ArrayList<>();
    for (Entry<C> entry : entries) {
      outcomes.add(apply(entry));
    }
    return outcomes;
  }

  /** Applies a command that counts as failed, and returns whether it is refused again. */
  boolean refuses(Entry<C> entry) throws Exception {
    fireTimers(entry);
    try {
      machine.apply(entry);
      return false;
    } catch (Error _) {
      return false; // A command that stops its server may leave any state.
    } catch (Exception e) {
      if (machine.isFaultOfServer(e)) {
        return false;
      }
    }
    endBatch(after(entry));
    return true;
  }

  /** Passes a failed command as a server does that knows its outcome. */
  void leaveOut(Entry<C> entry) throws Exception {
    fireTimers(entry);
    endBatch(after(entry));
  }

  void restore(byte[] snapshot, StatePosition position) throws Exception {
    LargeStack.repeatOnOverflow(() -> {
      machine.restore(new ByteArrayInputStream(snapshot), position);
      return machine;
    });
    endBatch(position);
  }

  void restoreFrom(Specimen<C, R> source) throws IOException {
    LargeStack.repeatOnOverflow(() -> {
      probe().restoreFrom(source.probe());
      return machine;
    });
  }

  void endBatch(StatePosition position) throws Exception {
    if (machine instanceof DurableStateMachine<?, ?> durable) {
      durable.endBatch(position);
    }
  }

  @Override
  public void close() throws IOException {
    if (machine instanceof DurableStateMachine<?, ?> durable) {
      try {
        durable.onClosed();
      } catch (Exception e) {
        throw new IOException("the state machine failed to close", e);
      }
    }
  }
}
