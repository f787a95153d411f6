// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertEquals;
import static io.quorate.testing.contract.Assertions.assertTrue;
import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.runtime.apply.Timers;
import io.quorate.testing.DurableWorkload;
import io.quorate.testing.files.FileTrees;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** The state machines of one check of {@link DurableStateContract}, in a temporary directory. */
final class DurableStateRig<C, R, S extends DurableStateMachine<C, R>> implements Closeable {
  /** A state machine that gets the commands of the workload as a server would pass them. */
  final class Replica {
    private final Path directory;
    private final S machine;
    private final List<Optional<R>> results = new ArrayList<>();
    private final List<Long> failed = new ArrayList<>();
    private long applied;
    private long committed;

    private Replica(Path directory) throws Exception {
      this.directory = directory;
      this.machine = workload.open(directory);
      open.add(machine);
    }

    S machine() {
      return machine;
    }

    Object state() {
      return workload.digest(machine);
    }

    List<Optional<R>> results() {
      return results;
    }

    /** Returns the indexes of the commands that have thrown. */
    List<Long> failed() {
      return failed;
    }

    long committed() {
      return committed;
    }

    Replica leavingOut(List<Long> indexes) {
      failed.addAll(indexes);
      return this;
    }

    /** Applies the commands up to this index. Only a command that throws ends the batch. */
    void apply(long last) throws Exception {
      while (applied < last) {
        long index = ++applied;
        boolean hasFired = fireTimers(START.plusSeconds(index));
        try {
          if (!failed.contains(index)) {
            results.add(Optional.ofNullable(machine.apply(entry(index))));
          }
        } catch (RuntimeException e) {
          if (machine.isFaultOfServer(e)) {
            throw new AssertionError("command " + index + " would stop every server", e);
          }
          failed.add(index);
          end(hasFired ? index : index - 1);
        }
      }
    }

    /** Returns whether a timer was due. */
    private boolean fireTimers(Instant now) {
      Instant due = machine instanceof TimedStateMachine<?, ?> timed ? timed.nextDeadline() : null;
      new Timers(machine).advanceTo(now.toEpochMilli());
      return due != null && !due.isAfter(now);
    }

    private Entry<C> entry(long index) {
      C command = workload.command(new SplittableRandom(index), index);
      C decoded = workload.codec().decode(workload.codec().encode(command));
      return new Entry<>(index, 1, START.plusSeconds(index), decoded, machine.version());
    }

    Replica commit(long last) throws Exception {
      apply(last);
      end(last);
      return this;
    }

    private void end(long index) throws Exception {
      machine.endBatch(position(index));
      committed = index;
    }

    Capture capture() {
      Capture capture = machine.snapshot(position(committed));
      assertTrue(capture != null, "snapshot(position) has returned null");
      return capture;
    }

    Replica restore(InputStream in, long index) throws Exception {
      machine.restore(in, position(index));
      applied = index;
      end(index);
      return this;
    }

    /** Returns a copy of the files that the end of the process would leave now. */
    Path crash() {
      Path left = newPath();
      FileTrees.copy(directory, left);
      return left;
    }

    void close() throws Exception {
      open.remove(machine);
      machine.onClosed();
    }

    Replica reopen() throws Exception {
      close();
      return open(directory);
    }
  }

  /** The state and the results of a state machine that has met no fault. */
  private record Expected(Object state, List<?> results) {}

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final DurableWorkload<C, R, S> workload;
  private final Path root = Files.createTempDirectory("quorate-contract-");
  private final List<S> open = new ArrayList<>();
  private final Map<Long, Expected> expected = new HashMap<>();
  private int directories;

  DurableStateRig(DurableWorkload<C, R, S> workload) throws IOException {
    this.workload = workload;
  }

  static StatePosition position(long index) {
    return StatePosition.of("contract", index, 1, 1);
  }

  /** Writes and closes a capture. */
  static byte[] bytesOf(Capture capture) throws IOException {
    try (capture) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      capture.writeTo(out);
      return out.toByteArray();
    }
  }

  private Path newPath() {
    return root.resolve(Integer.toString(++directories));
  }

  /** Opens an empty state machine. */
  Replica open() throws Exception {
    return open(Files.createDirectory(newPath()));
  }

  Replica open(Path directory) throws Exception {
    return new Replica(directory);
  }

  /** Checks that a position is in a range, and that the state has exactly its commands. */
  void assertWhole(DurableStateRig<?, ?, ?>.Replica replica, long least, long most, String when)
      throws Exception {
    long index = replica.machine().position().index();
    assertTrue(
        index >= least && index <= most,
        "the position " + when + " is " + index + ", but must be " + least + " to " + most);
    assertEquals(
        expectedAt(index).state,
        replica.state(),
        "the state " + when + ", whose position is " + index);
  }

  /** Checks that a reopened state goes on to this index like one that was never interrupted. */
  void assertContinues(DurableStateRig<?, ?, ?>.Replica replica, long last, String when)
      throws Exception {
    replica.applied = replica.machine().position().index();
    if (replica.applied == last) {
      return;
    }
    int earlier = expectedAt(replica.applied).results.size();
    String what = " after a restart " + when + " and the commands " + (replica.applied + 1) + " to "
        + last + " (sequences and identity columns can jump at a restart)";
    replica.commit(last);
    Expected end = expectedAt(last);
    assertEquals(end.state, replica.state(), "the state" + what);
    assertEquals(
        end.results.subList(earlier, end.results.size()), replica.results(), "the results" + what);
  }

  private Expected expectedAt(long index) throws Exception {
    if (!expected.containsKey(index)) {
      Replica reference = open().commit(index);
      expected.put(index, new Expected(reference.state(), reference.results()));
      reference.close();
    }
    return requireNonNull(expected.get(index));
  }

  @Override
  public void close() throws IOException {
    try {
      for (S machine : open) {
        machine.onClosed();
      }
    } catch (Exception e) {
      throw new IOException("the state machine failed to close", e);
    } finally {
      FileTrees.delete(root);
    }
  }
}
