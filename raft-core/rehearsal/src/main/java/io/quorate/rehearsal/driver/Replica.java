// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.apply.Attempts;
import io.quorate.runtime.apply.Timers;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StrictChecks;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Supplier;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/** One instance of the state machine, which gets its calls in the order that a server keeps. */
final class Replica {
  private static final int BUFFER_BYTES = 1 << 16;

  /** Preview 10 lacks the strict checks, and the hooks that have come with them. */
  private static final boolean HAS_STRICT_CHECKS =
      Entry.class.getClassLoader().getResource("io/quorate/runtime/hook/StrictChecks.class")
          != null;

  private final StateMachine<Object, Object> machine;
  private final Path directory;
  private final String cluster;
  private final Pulse pulse;

  /** The state machine if it keeps its state on disk. */
  private final @Nullable DurableStateMachine<?, ?> durable;

  /** The last entry of the open batch, or null. */
  private @Nullable Place open;

  private long timerCalls;
  private @Nullable String strictFailure;

  /** The secret of the rules that the state machine has. */
  private Bytes secret = Bytes.EMPTY;

  Replica(MachineFactory factory, String cluster, long appliedIndex, Pulse pulse)
      throws IOException, ReflectiveOperationException {
    this.directory = Files.createTempDirectory(Path.of("").toAbsolutePath(), "state");
    this.machine = factory.stateMachine(directory);
    this.cluster = cluster;
    this.pulse = pulse;
    this.durable = machine instanceof DurableStateMachine<?, ?> onDisk ? onDisk : null;
    if (machine.lastApplied() > 0) {
      throw new IllegalArgumentException("a new state machine already contains the entries up to "
          + machine.lastApplied() + ". Name a constructor or a static method with one Path, which"
          + " keeps the state in that directory");
    }
    useRules(Bytes.EMPTY);
    if (HAS_STRICT_CHECKS) {
      StateMachineHooks.useReplayEnd(machine, appliedIndex);
    }
  }

  private void useRules(Bytes next) {
    secret = next;
    StateMachineHooks.useRulesOfLog(machine, next);
  }

  boolean hasRules() {
    return StateMachineHooks.hasRules(machine);
  }

  boolean hasTakenBack() {
    return StateMachineHooks.hasTakenBack(machine);
  }

  /** Describes the events of the last entry, or returns null if the state machine has none. */
  @Nullable
  String lastEvents() {
    return StateMachineHooks.lastEvents(machine);
  }

  /** Begins the current rules if they begin at this entry. */
  void followRules(LoggedCommand entry) throws Exception {
    if (!entry.place().secret().equals(secret)) {
      useRules(entry.place().secret());
      if (!entry.reachesApply() && !entry.bytes().isEmpty()) {
        restore(
            new InflaterInputStream(new ByteArrayInputStream(entry.bytes().toByteArray())),
            0,
            entry.place());
      }
    }
  }

  StateMachine<Object, Object> machine() {
    return machine;
  }

  /** Returns how often {@code onTime} was called. */
  long timerCalls() {
    return timerCalls;
  }

  int version() {
    return machine.version();
  }

  /** Fires the timers that are due at an entry, by the rule of a server. */
  void fireTimers(LoggedCommand entry) {
    StateMachineHooks.beforeEntry(machine, entry.index(), entry.place().version());
    if (!(machine instanceof TimedStateMachine<?, ?> timed)) {
      return;
    }
    if (entry.timerCalls() != CommandOutcome.ALL_CALLS) {
      fireUpToFailedTimer(entry);
      return;
    }
    Instant now = Instant.ofEpochMilli(entry.time());
    Instant latest = null;
    int unmoved = 0;
    for (Instant due = timed.nextDeadline();
        due != null && !due.isAfter(now);
        due = timed.nextDeadline()) {
      if (latest == null || due.isAfter(latest)) {
        latest = due;
        unmoved = 0;
      } else if (durable == null) {
        return;
      } else if (++unmoved == Timers.MAX_UNMOVED_CALLS) {
        throw new IllegalStateException("nextDeadline() is still " + due + " after "
            + Timers.MAX_UNMOVED_CALLS + " calls of onTime()");
      }
      open = entry.place();
      timerCalls++;
      replay("its timer", () -> {
        timed.onTime(now);
        return null;
      });
    }
  }

  private void fireUpToFailedTimer(LoggedCommand entry) {
    if (!HAS_STRICT_CHECKS) {
      throw new IllegalStateException("preview 10 cannot pass a timer that counts as failed");
    }
    Timers timers = new Timers(machine);
    replay("its timer", () -> {
      timers.advanceTo(entry.time(), entry.timerCalls());
      return null;
    });
    timerCalls += timers.calls();
  }

  /** Returns whether this error of a command stops a server. */
  boolean isStoppedBy(Throwable error) {
    return !HAS_STRICT_CHECKS
        || !StateMachineHooks.isTransactional(machine)
        || !Attempts.isOfInput(error);
  }

  @Nullable
  Object apply(LoggedCommand logged, Object command) {
    Place place = logged.place();
    open = place;
    Entry<Object> entry = new Entry<>(
        place.index(), place.term(), Instant.ofEpochMilli(logged.time()), command, place.version());
    return replay("it", () -> machine.apply(entry));
  }

  /** Makes a call as a replay does, which repeats it without the strict checks if they fail it. */
  private @Nullable Object replay(String subject, Supplier<@Nullable Object> call) {
    try {
      return call.get();
    } catch (Exception e) {
      if (!HAS_STRICT_CHECKS || StateMachineHooks.strictChecks(machine).failure() == null) {
        throw e;
      }
    }
    StrictChecks checks = StateMachineHooks.strictChecks(machine);
    strictFailure = "a strict check would fail " + subject + ": " + checks.failure();
    checks.setOn(false);
    try {
      return call.get();
    } finally {
      checks.setOn(true);
    }
  }

  /** Returns the last failure of a strict check since the last call of this method, or null. */
  @Nullable
  String takeStrictFailure() {
    String last = strictFailure;
    strictFailure = null;
    return last;
  }

  /** Returns whether this exception of {@code apply} stops a server. */
  boolean isFaultOfServer(Exception failure) {
    try {
      return machine.isFaultOfServer(failure);
    } catch (Throwable e) {
      return true; // A server stops too if the state machine cannot judge its exception.
    }
  }

  void endBatch() throws Exception {
    if (durable != null && open != null) {
      durable.endBatch(position(open));
    }
    open = null;
  }

  long digest() throws Exception {
    endBatch();
    return machine.digest();
  }

  /** Writes a snapshot. Returns false if the state machine has none. */
  boolean snapshot(Path file, Place place) throws Exception {
    open = place;
    endBatch();
    try (StateMachine.Capture capture = machine.snapshot(position(place));
        OutputStream out =
            new BufferedOutputStream(pulse.track(Files.newOutputStream(file)), BUFFER_BYTES)) {
      if (capture != null) {
        capture.writeTo(out);
      }
      return capture != null;
    }
  }

  void restore(Path file, long offset, Place place) throws Exception {
    useRules(place.secret());
    restore(Files.newInputStream(file), offset, place);
  }

  private void restore(InputStream content, long offset, Place place) throws Exception {
    try (InputStream in = new BufferedInputStream(pulse.track(content), BUFFER_BYTES)) {
      in.skipNBytes(offset);
      machine.restore(in, position(place));
    }
    open = place;
    endBatch();
    if (durable != null) {
      durable.sync();
    }
  }

  private StatePosition position(Place place) {
    return StatePosition.of(cluster, place.index(), place.term(), place.version());
  }

  void close() throws Exception {
    if (durable != null) {
      durable.onClosed();
    } else if (machine instanceof AutoCloseable closeable) {
      closeable.close();
    }
    FileTrees.delete(directory);
  }
}
