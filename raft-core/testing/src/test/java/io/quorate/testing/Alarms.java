// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Each command sets an alarm so many milliseconds later, and returns the number of all so far. */
class Alarms implements TimedStateMachine<Long, Long> {
  final TreeSet<Long> deadlines = new TreeSet<>();
  long commands;
  long rung;

  /** Clients whose alarms ring within two seconds. */
  static class Clients<S extends Alarms> implements Workload<Long, Long, S> {
    private final Supplier<S> alarms;

    Clients(Supplier<S> alarms) {
      this.alarms = alarms;
    }

    @Override
    public S stateMachine() {
      return alarms.get();
    }

    @Override
    public Codec<Long> codec() {
      return Codec.int64();
    }

    @Override
    public Long command(RandomGenerator random, long number) {
      return random.nextLong(-200, 2000);
    }

    @Override
    public Object digest(S state) {
      return List.of(state.commands, state.rung);
    }
  }

  @Override
  public Long apply(Entry<Long> entry) {
    if (entry.command() < 0) {
      throw new IllegalArgumentException("negative");
    }
    deadlines.add(entry.time().toEpochMilli() + entry.command());
    return ++commands;
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return deadlines.isEmpty() ? null : Instant.ofEpochMilli(deadlines.first());
  }

  @Override
  public void onTime(Instant now) {
    Set<Long> due = deadlines.headSet(now.toEpochMilli(), true);
    rung += due.size();
    due.clear();
  }

  @Override
  public Capture snapshot(StatePosition position) {
    String text = Stream.concat(Stream.of(commands, rung), deadlines.stream())
        .map(String::valueOf)
        .collect(Collectors.joining(" "));
    return out -> out.write(text.getBytes(UTF_8));
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    List<Long> numbers = Stream.of(new String(in.readAllBytes(), UTF_8).split(" "))
        .map(Long::valueOf)
        .toList();
    commands = numbers.get(0);
    rung = numbers.get(1);
    deadlines.clear();
    deadlines.addAll(numbers.subList(2, numbers.size()));
  }

  /** The alarms in a file. */
  static final class InFile extends Alarms implements DurableStateMachine<Long, Long> {
    private final Path file;
    private StatePosition position = StatePosition.NONE;

    InFile(Path directory) throws IOException {
      file = directory.resolve("alarms");
      if (Files.exists(file)) {
        try (InputStream in = Files.newInputStream(file)) {
          position = StatePosition.fromBytes(in.readNBytes(in.read()));
          restore(in, position);
        }
      }
    }

    @Override
    public StatePosition position() {
      return position;
    }

    @Override
    public void endBatch(StatePosition end) throws IOException {
      position = end;
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      out.write(end.toBytes().length);
      out.write(end.toBytes());
      snapshot(end).writeTo(out);
      Files.write(file, out.toByteArray());
    }

    @Override
    public void sync() {}
  }

  /** The same clients for alarms in a file. */
  static final class FileClients extends Clients<InFile>
      implements DurableWorkload<Long, Long, InFile> {
    FileClients() {
      super(() -> {
        throw new UnsupportedOperationException();
      });
    }

    @Override
    public InFile open(Path directory) throws IOException {
      return new InFile(directory);
    }
  }
}
