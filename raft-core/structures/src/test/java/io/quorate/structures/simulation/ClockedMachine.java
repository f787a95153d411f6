// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.simulation;

import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The real state machine, with two additions. Each reply tells the time, so that the specification
 * knows what must have expired. And because simulated clients remember nothing, a fenced addition
 * gets the last token that an {@code Acquire} of the lock with the counter's name has returned.
 */
final class ClockedMachine implements TimedStateMachine<Command, Reply> {
  private final StructuresMachine machine = new StructuresMachine(null);
  private final Map<String, Long> tokens = new TreeMap<>();
  private final UnaryOperator<Command> fault;
  private long time;

  ClockedMachine(UnaryOperator<Command> fault) {
    this.fault = fault;
  }

  @Override
  public Reply apply(Entry<Command> entry) {
    time = entry.time().toEpochMilli();
    Command command = entry.command();
    if (command instanceof Command.Add add && add.fence() != Command.NO_FENCE) {
      command = new Command.Add(add.counter(), add.delta(), tokens.getOrDefault(add.counter(), 1L));
    }
    Result result = machine.apply(new Entry<>(
        entry.index(), entry.term(), entry.time(), fault.apply(command), entry.version()));
    if (command instanceof Command.Acquire acquire && result.isYes()) {
      tokens.put(acquire.lock().name(), result.number());
    }
    return new Reply(time, result);
  }

  Reply answer(Question question) {
    return new Reply(time, machine.answer(question));
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return machine.nextDeadline();
  }

  @Override
  public void onTime(Instant now) {
    time = now.toEpochMilli();
    machine.onTime(now);
  }

  @Override
  public long digest() {
    return machine.digest();
  }

  @Override
  public Capture snapshot() {
    long capturedTime = time;
    Map<String, Long> capturedTokens = new TreeMap<>(tokens);
    Capture state = machine.snapshot();
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      out.writeLong(capturedTime);
      out.writeInt(capturedTokens.size());
      for (Map.Entry<String, Long> token : capturedTokens.entrySet()) {
        out.writeUTF(token.getKey());
        out.writeLong(token.getValue());
      }
      state.writeTo(stream);
    };
  }

  @Override
  public void restore(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    time = in.readLong();
    tokens.clear();
    for (int left = in.readInt(); left > 0; left--) {
      tokens.put(in.readUTF(), in.readLong());
    }
    machine.restore(stream);
  }
}
