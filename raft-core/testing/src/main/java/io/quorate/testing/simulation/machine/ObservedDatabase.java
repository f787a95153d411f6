// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.OverloadedException;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.model.Bytes;
import io.quorate.runtime.storage.SeekableCapture;
import io.quorate.testing.files.CrashingFiles;
import io.quorate.testing.files.WrappedHooks;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.run.Run;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The state machine under test in a database, during one incarnation of its server. It checks the
 * order of the calls. A crash loses the open batch and any commits after the last sync.
 *
 * <p>The database is a user's real one, or this class imitates one with the snapshots of a state in
 * memory.
 */
public sealed class ObservedDatabase<C, R, S extends StateMachine<C, R>> extends WrappedHooks
    implements DurableStateMachine<NumberedCommand<C>, R> {
  /**
   * A commit. Its bytes are the facts of the {@link ObservedMachine}, and the state unless a real
   * database has that. There are no bytes before the first commit.
   */
  private record Commit(StatePosition position, Bytes bytes) {}

  /** The files of a database, which outlive its process. */
  public static final class Files {
    /** The last synced commit, and all later ones. */
    private final List<Commit> commits =
        new ArrayList<>(List.of(new Commit(StatePosition.NONE, Bytes.EMPTY)));

    private @Nullable CrashingFiles real;

    public CrashingFiles realIn(StateDirectories directories) {
      real = real == null ? directories.create() : real;
      return real;
    }

    private Commit last() {
      return commits.getLast();
    }

    private void keepOnly(Commit commit) {
      commits.clear();
      commits.add(commit);
    }
  }

  /** A user's database, and the place of its snapshots. */
  public record Real(DurableStateMachine<?, ?> state, StateDirectories directories) {}

  /** The form for a state machine with timers. */
  private static final class Timed<C, R, S extends StateMachine<C, R>>
      extends ObservedDatabase<C, R, S> implements TimedStateMachine<NumberedCommand<C>, R> {
    private boolean isHalfDone;

    Timed(
        Run run,
        ObservedMachine<C, R, S> machine,
        Files files,
        @Nullable Real real,
        RandomGenerator random)
        throws IOException {
      super(run, machine, files, real, random);
    }

    @Override
    public @Nullable Instant nextDeadline() {
      super.require(!super.isClosed, "was asked for its deadline after it was closed");
      return super.machine.deadline();
    }

    @Override
    public void onTime(Instant now) {
      super.require(!super.isClosed, "fired a timer after it was closed");
      super.isBatchOpen = true;
      // An imitated database needs two calls for some timers, like one that works in parts.
      isHalfDone = super.real == null && !isHalfDone && now.toEpochMilli() % 4 == 0;
      if (!isHalfDone) {
        super.machine.fireTimer(now);
      }
    }
  }

  private final Run run;
  private final ObservedMachine<C, R, S> machine;
  private final Files files;
  private final @Nullable Real real;
  private boolean isBatchOpen;
  private boolean isClosed;
  private int openCaptures;
  private boolean hasChangedCheckpoint;

  /** Opens the files after a crash, and loads them into a new state machine. */
  public static <C, R, S extends StateMachine<C, R>> ObservedDatabase<C, R, S> open(
      Run run,
      ObservedMachine<C, R, S> machine,
      Files files,
      @Nullable Real real,
      RandomGenerator random)
      throws IOException {
    return machine.hasTimers()
        ? new Timed<>(run, machine, files, real, random)
        : new ObservedDatabase<>(run, machine, files, real, random);
  }

  private ObservedDatabase(
      Run run,
      ObservedMachine<C, R, S> machine,
      Files files,
      @Nullable Real real,
      RandomGenerator random)
      throws IOException {
    this.run = run;
    this.machine = machine;
    this.files = files;
    this.real = real;
    Commit found = real == null
        ? files.commits.get(random.nextInt(files.commits.size()))
        : commitAt(positionOf(real));
    if (!found.equals(files.last())) {
      run.tally().outcome("database: lost commits");
    }
    files.keepOnly(found);
    InputStream in = new ByteArrayInputStream(found.bytes.toByteArray());
    if (found.bytes.size() > 0 && real == null) {
      machine.restore(in, found.position);
    } else if (found.bytes.size() > 0) {
      machine.readFacts(in);
      machine.observe("a restart");
    }
  }

  private static StatePosition positionOf(Real real) throws IOException {
    try {
      return real.state.position();
    } catch (Exception e) {
      throw new IOException(e);
    }
  }

  private Commit commitAt(StatePosition position) {
    Commit found = null;
    for (Commit commit : files.commits) {
      // A commit after a restore has the position that the user's database has returned.
      boolean isIt = commit.position.equals(position)
          || machine.hooks().ownPosition(commit.position).equals(position);
      found = isIt ? commit : found;
    }
    require(found != null, "has the position " + position + " after a crash");
    return found == null ? files.last() : found;
  }

  /** An imitated database has its state in memory, which a change of the rules would empty. */
  @Override
  protected @Nullable Object wrapped() {
    return real == null ? null : real.state;
  }

  @Override
  public StatePosition position() {
    return files.last().position;
  }

  @Override
  public R apply(Entry<NumberedCommand<C>> entry) {
    require(!isClosed, "applied a command after it was closed");
    require(entry.index() > position().index(), "got an entry that it contains");
    isBatchOpen = true;
    return machine.apply(entry);
  }

  @Override
  public void endBatch(StatePosition position) throws Exception {
    require(!isClosed, "ended a batch after it was closed");
    require(position.index() >= machine.applied(), "got a position before its last command");
    if (real != null) {
      real.state.endBatch(machine.hooks().ownPosition(position));
      machine.observe("a batch");
    }
    isBatchOpen = false;
    commit(position);
  }

  private void commit(StatePosition position) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Capture capture =
        real == null ? requireNonNull(machine.capture(position)) : machine.facts()) {
      capture.writeTo(out);
    }
    files.commits.add(new Commit(position, Bytes.wrap(out.toByteArray())));
  }

  @Override
  public void sync() throws Exception {
    require(!isClosed, "was synced after it was closed");
    if (real != null) {
      real.state.sync();
    }
    run.tally().outcome("database: synced");
    files.keepOnly(files.last());
  }

  /**
   * Fails a query on an executor during a batch, as a locked database does. Such a query may run
   * beside a batch, but a workload has no second connection that sees only the commits. In virtual
   * time, it can meet only a batch in which the state machine has failed.
   */
  public void lockForQuery() {
    if (isBatchOpen && !isClosed) {
      run.trace().say(run.time().now(), "*** a query meets an open batch");
      throw new OverloadedException("an open batch locks the database");
    }
  }

  /** Checks that a caller may see the state now. */
  public void requireCommitted(String action) {
    require(!isBatchOpen && !isClosed, action + " in an open batch, or after it was closed");
  }

  @Override
  public Capture snapshot(StatePosition position) {
    requireCommitted("took a snapshot");
    require(position.index() == position().index(), "took a snapshot with another position");
    if (real != null) {
      Capture facts = machine.facts();
      Capture state = requireNonNull(machine.hooks().snapshot(real.state, position));
      Capture whole = counted(state, out -> {
        facts.writeTo(out);
        real.directories.write(state, out);
      });
      return state instanceof SeekableCapture kept
          ? new SimulatedCapture(
              run, whole, bytes -> real.directories.requireUnchanged(kept, bytes))
          : whole;
    }
    Capture capture = requireNonNull(machine.snapshot(position));
    byte[] own = position().toBytes();
    Capture whole = counted(capture, out -> {
      out.write(own.length);
      out.write(own);
      capture.writeTo(out);
    });
    // The others stand for wrapped captures, which the server must copy.
    return position.index() % 8 == 0 ? whole : new SimulatedCapture(run, whole, this::mayChange);
  }

  /** Changes one checkpoint in each incarnation of a server whose database may fail. */
  private void mayChange(byte[] content) {
    if (run.database().mayFail() && !hasChangedCheckpoint) {
      hasChangedCheckpoint = true;
      content[content.length - 1] ^= 1;
      run.tally().outcome("database: kept capture changed");
    }
  }

  private Capture counted(Capture resource, Capture writer) {
    openCaptures++;
    Closeable counting = () -> {
      require(--openCaptures >= 0, "had a capture closed twice");
      resource.close();
    };
    return ObservedMachine.closing(counting, writer);
  }

  /** Takes over the position in the snapshot, as a copy of a database does. */
  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    requireCommitted("restored a snapshot");
    if (real != null) {
      machine.readFacts(in);
      try (InputStream state = real.directories.open(in)) {
        machine.hooks().restore(real.state, state, position, machine.applied());
      }
      machine.observe("a snapshot");
      commit(positionOf(real));
      return;
    }
    DataInputStream data = new DataInputStream(in);
    StatePosition ofCopy = StatePosition.fromBytes(data.readNBytes(data.readUnsignedByte()));
    machine.restore(in, position);
    commit(ofCopy);
  }

  @Override
  public long digest() {
    requireCommitted("computed a digest");
    return machine.digest();
  }

  @Override
  public void validate(NumberedCommand<C> command) {
    machine.validate(command);
  }

  @Override
  public int version() {
    return machine.version();
  }

  @Override
  public boolean isFaultOfServer(Exception failure) {
    return machine.isFaultOfServer(failure);
  }

  @Override
  public void onClosed() throws Exception {
    require(!isClosed, "was closed twice");
    require(openCaptures == 0, "was closed before its captures");
    isClosed = true;
    if (real != null) {
      real.state.onClosed();
    }
  }

  private void require(boolean condition, String otherwise) {
    if (!condition) {
      run.violations()
          .report(new InvariantViolation(
              Property.STATE_MACHINE_SAFETY,
              "the database of " + machine.server() + " at " + position() + " " + otherwise));
    }
  }
}
