// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.machine;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.Rules;
import io.quorate.testing.DurableWorkload;
import io.quorate.testing.Workload;
import io.quorate.testing.files.WrappedHooks;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.oracle.FirstViolation;
import io.quorate.testing.simulation.oracle.Oracle;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.run.Database;
import io.quorate.testing.simulation.run.HookTally;
import io.quorate.testing.simulation.run.Run;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.BitSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state machine under test on one server. It reports every step to the oracle. */
public sealed class ObservedMachine<C, R, S extends StateMachine<C, R>> extends WrappedHooks
    implements StateMachine<NumberedCommand<C>, R> {
  /** The form for a state machine with timers, which a node treats differently at its start. */
  private static final class Timed<C, R, S extends StateMachine<C, R>>
      extends ObservedMachine<C, R, S> implements TimedStateMachine<NumberedCommand<C>, R> {
    Timed(Run run, Workload<C, R, S> workload, S machine, StateMachineHost host) {
      super(run, workload, machine, host);
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return deadline();
    }

    @Override
    public void onTime(Instant now) {
      fireTimer(now);
    }
  }

  private final NodeId server;
  private final StateMachineHost host;
  private final S machine;
  private final CheckedHooks<C, R> hooks;
  private final CheckedTimers timers;
  private final HookTally tally;
  private final Function<S, Object> digest;
  private final Oracle oracle;
  private final FirstViolation violations;
  private final Database database;
  private final boolean durable;
  private final boolean isTraced;

  /** The state shows a command only after its batch, so the database calls {@link #observe}. */
  private final boolean hasBatches;

  /** Numbers of the commands in the state on which other servers may fail. */
  private final Set<Long> newCommands = new TreeSet<>();

  private long applied;

  /** Term in which a leader service has started on this server, or 0. */
  private long servedTerm;

  private int fingerprint;
  private boolean needsUpgrade;
  private boolean hasOldRules;

  /**
   * Creates the state machine of a server.
   *
   * @param machine the state machine under test
   */
  public static <C, R, S extends StateMachine<C, R>> ObservedMachine<C, R, S> of(
      Run run, Workload<C, R, S> workload, S machine, StateMachineHost host) {
    return machine instanceof TimedStateMachine
        ? new Timed<>(run, workload, machine, host)
        : new ObservedMachine<>(run, workload, machine, host);
  }

  private ObservedMachine(Run run, Workload<C, R, S> workload, S machine, StateMachineHost host) {
    this.server = host.id();
    this.host = host;
    this.machine = machine;
    this.hooks = new CheckedHooks<>(run, server, machine);
    this.timers = new CheckedTimers(run, server, machine);
    this.tally = run.tally().hooks();
    this.hasBatches = workload instanceof DurableWorkload;
    this.digest = workload::digest;
    this.oracle = run.oracle();
    this.violations = run.violations();
    this.database = run.database();
    this.durable = run.settings().durableState() && !timers.exist();
    this.isTraced = run.trace().isRead();
    this.fingerprint = state().hashCode();
  }

  NodeId server() {
    return server;
  }

  public S machine() {
    return machine;
  }

  public CheckedHooks<C, R> hooks() {
    return hooks;
  }

  /** Returns the index of the last applied command. */
  public long applied() {
    return applied;
  }

  /**
   * Returns the numbers of the commands in the state on which other servers may fail, because they
   * have an earlier release or their database is down.
   */
  public Set<Long> newCommands() {
    return newCommands;
  }

  /** Records that a leader service has started. It must see all commands of earlier terms. */
  public void leaderServiceStarted(long term) {
    servedTerm = term;
  }

  /** Returns whether a command failed that a later release can apply. */
  public boolean needsUpgrade() {
    return needsUpgrade;
  }

  @Override
  protected @Nullable Object wrapped() {
    return durable ? null : machine;
  }

  @Override
  protected void useRules(Rules rules) {
    super.useRules(rules);
    hasOldRules = rules != Rules.CURRENT && hasRules();
  }

  @Override
  protected boolean isRefusal(@Nullable Object result) {
    boolean isRefused = super.isRefusal(result);
    if (isRefused) {
      oracle.feed().refused(applied);
    }
    return isRefused;
  }

  @Override
  public long lastApplied() {
    return durable ? applied : NOT_DURABLE;
  }

  /**
   * Each release supports one more version of the commands, and at least those of the state machine
   * under test.
   */
  @Override
  public int version() {
    return Math.max(1 + host.release(), hooks.neededClusterVersion());
  }

  @Override
  public void validate(NumberedCommand<C> command) {
    hooks.validate(command);
  }

  @Override
  public long digest() {
    host.onCall();
    return (1L << Integer.SIZE) + fingerprint;
  }

  /** Returns the number of calls of {@code onTime} since the last command. */
  public int firings() {
    return timers.firings();
  }

  /** Returns whether the state machine under test can have deadlines. */
  public boolean hasTimers() {
    return timers.exist();
  }

  public @Nullable Instant deadline() {
    return timers.nextDeadline();
  }

  void fireTimer(Instant now) {
    host.onCall();
    timers.fire(applied, now);
    if (!hasBatches) {
      observe("onTime(" + now + ")");
    }
  }

  @Override
  public R apply(Entry<NumberedCommand<C>> entry) {
    host.onCall();
    NumberedCommand<C> command = entry.command();
    violations.check(
        () -> oracle.versions().applied(server, entry.index(), entry.version(), version()));
    if (hasOldRules) {
      violations.report(new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          server + " applies entry " + entry.index()
              + " of a new group by the rules of preview 9"));
    }
    timers.beforeCommand(entry);
    boolean isAtRisk = database.tries(entry.index());
    useDatabase(entry.index());
    if (command.release() > host.release()) {
      needsUpgrade |= command.release() < Action.NO_RELEASE;
      violations.check(() -> oracle.cannotApply(server, entry.index()));
      throw new CannotApplyException(command);
    }
    R result = applyUnchanged(entry);
    long number = oracle.keys().applied(command.number(), entry);
    violations.check(() -> oracle.commands().applied(number, entry.index()));
    violations.check(() -> oracle.fenced().applied(number, entry.term()));
    oracle.feed().applied(entry.index(), command.number());
    if (entry.term() < servedTerm) {
      violations.report(new InvariantViolation(
          Property.LEADER_SERVICES,
          server + " applied entry " + entry.index() + " of term " + entry.term()
              + " after it had started a service in term " + servedTerm));
    }
    oracle.failures().appliedAfter(number, newCommands);
    if (command.release() > 0 || isAtRisk) {
      newCommands.add(number);
      oracle.failures().applied(number, new EntryId(entry.index(), entry.term()));
    }
    violations.check(() -> oracle.keys().check(command.number()));
    advance(entry.index(), entry.index() > applied);
    timers.afterCommand();
    if (!hasBatches) {
      observe(command.command());
    }
    return result;
  }

  private void useDatabase(long index) {
    try {
      database.use(server);
    } catch (Database.DownException e) {
      if (!e.isDeclared()) {
        violations.check(() -> oracle.cannotApply(server, index));
      }
      throw e;
    }
  }

  @Override
  public boolean isFaultOfServer(Exception failure) {
    if (failure instanceof Database.DownException down) {
      return down.isDeclared();
    }
    return !(failure instanceof CannotApplyException) && machine.isFaultOfServer(failure);
  }

  /** Applies a command. If the command fails, the state must be unchanged. */
  private R applyUnchanged(Entry<NumberedCommand<C>> entry) {
    try {
      return hooks.apply(entry);
    } catch (RuntimeException e) {
      if (machine.isFaultOfServer(e)) {
        throw e;
      }
      if (!hasBatches && (state().hashCode() != fingerprint || hooks.hasDigestChanged())) {
        violations.report(new InvariantViolation(
            Property.STATE_MACHINE_SAFETY,
            server + " changed its state at index " + entry.index() + " before it threw " + e));
      }
      violations.check(() -> oracle.cannotApply(server, entry.index()));
      throw new CannotApplyException(entry.command(), e);
    }
  }

  private Object state() {
    return Objects.requireNonNull(digest.apply(machine), "Workload.digest returned null");
  }

  private void advance(long index, boolean allowed) {
    if (!allowed) {
      violations.report(new InvariantViolation(
          Property.STATE_MACHINE_SAFETY,
          server + " went from index " + applied + " to index " + index));
    }
    applied = index;
  }

  /**
   * Reports the state after a command, a timer or a snapshot. The text of the state takes long to
   * create, so that only a run with a readable trace contains it.
   */
  void observe(Object by) {
    Object state = state();
    int before = fingerprint;
    fingerprint = state.hashCode();
    if (fingerprint != before) {
      tally.count(HookTally.Use.STATE_CHANGED);
    }
    Object how = isTraced ? "by " + by + " to " + state : by;
    long index = timers.haveFired() ? 0 : applied;
    if (index > 0) {
      violations.check(() -> oracle.reached(server, index, fingerprint, how));
    }
    hooks.observe(index);
    timers.observe(applied, fingerprint, hooks.digest(), how);
  }

  /** Returns whether the state machine implements snapshots. */
  public boolean hasSnapshots() {
    return hooks.hasSnapshots();
  }

  @Override
  public @Nullable Capture snapshot(StatePosition position) {
    database.use(server);
    return capture(position);
  }

  /** Captures the state, even while the database is down. */
  @Nullable
  Capture capture(StatePosition position) {
    host.onCall();
    Capture state = hooks.snapshot(machine, position);
    if (state == null) {
      return null;
    }
    Capture facts = facts();
    return closing(state::close, out -> {
      facts.writeTo(out);
      state.writeTo(out);
    });
  }

  /** Returns a capture that writes like another one, and closes a resource. */
  static Capture closing(Closeable resource, Capture writer) {
    return new Capture() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        writer.writeTo(out);
      }

      @Override
      public void close() throws IOException {
        resource.close();
      }
    };
  }

  /** Captures what the simulation knows about the state. */
  Capture facts() {
    long index = applied;
    BitSet numbers = new BitSet();
    newCommands.forEach(number -> numbers.set(Math.toIntExact(number)));
    byte[] commands = numbers.toByteArray();
    Capture ofTimers = timers.facts();
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeLong(index);
      data.writeInt(commands.length);
      data.write(commands);
      ofTimers.writeTo(out);
    };
  }

  void readFacts(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    long index = data.readLong();
    servedTerm = 0;
    advance(index, index >= applied || oracle.failures().isUndone(applied));
    newCommands.clear();
    BitSet.valueOf(data.readNBytes(data.readInt())).stream()
        .forEach(number -> newCommands.add((long) number));
    timers.readFacts(data);
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    host.onCall();
    readFacts(in);
    hooks.restore(machine, in, position, applied);
    observe("a snapshot");
  }
}
