// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static java.util.Objects.requireNonNull;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.runtime.apply.Timers;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/** One instance of the state machine, which gets its calls in the order that a server keeps. */
final class Replica {
  private static final @Nullable Class<?> POSITION = find("io.quorate.StatePosition");
  private static final @Nullable Class<?> SQLITE = find("io.quorate.sqlite.SqliteStateMachine");
  private static final @Nullable Class<?> DURABLE = find("io.quorate.DurableStateMachine");
  private static final @Nullable Class<?> TIMED = find("io.quorate.TimedStateMachine");
  private static final @Nullable Class<?> HOOKS = find("io.quorate.runtime.hook.StateMachineHooks");
  private static final int BUFFER_BYTES = 1 << 16;

  private final StateMachine<Object, Object> machine;
  private final Path directory;
  private final String cluster;
  private final Pulse pulse;

  /** The durable interface if the state machine implements it. */
  private final @Nullable Class<?> durable;

  /** The method {@code nextDeadline} if the state machine has timers. */
  private final @Nullable Method nextDeadline;

  /** The last entry of the open batch, or null. */
  private @Nullable Place open;

  private long timerCalls;

  /** The secret of the rules that the state machine has. */
  private Bytes secret = Bytes.EMPTY;

  Replica(MachineFactory factory, String cluster, Pulse pulse)
      throws IOException, ReflectiveOperationException {
    this.directory = Files.createTempDirectory(Path.of("").toAbsolutePath(), "state");
    this.machine = factory.stateMachine(directory);
    this.cluster = cluster;
    this.pulse = pulse;
    this.durable = isDurable(machine.getClass()) ? DURABLE : null;
    this.nextDeadline =
        TIMED != null && TIMED.isInstance(machine) ? TIMED.getMethod("nextDeadline") : null;
    if (machine.lastApplied() > 0) {
      throw new IllegalArgumentException("a new state machine already contains the entries up to "
          + machine.lastApplied() + ". Name a constructor or a static method with one Path, which"
          + " keeps the state in that directory");
    }
    useRules(Bytes.EMPTY);
  }

  private void useRules(Bytes next) throws ReflectiveOperationException {
    secret = next;
    if (HOOKS != null) {
      HOOKS.getMethod("useRulesOfLog", Object.class, Bytes.class).invoke(null, machine, next);
    } else if (!next.isEmpty()
        && (machine.getClass().getName().equals(Driver.TYPED)
            || (SQLITE != null && SQLITE.isInstance(machine)))) {
      throw new IllegalArgumentException("the group has the rules of a later release than preview"
          + " 9, because it is new or its upgrade is finished. So there is no way back");
    }
  }

  /** Returns the answer of a hook, or false if the release has none. */
  boolean asks(String hook) throws ReflectiveOperationException {
    return HOOKS != null && (Boolean) HOOKS.getMethod(hook, Object.class).invoke(null, machine);
  }

  /** Describes the events of the last entry, or returns null if the release has none. */
  @Nullable
  String lastEvents() throws ReflectiveOperationException {
    return HOOKS == null
        ? null
        : (String) HOOKS.getMethod("lastEvents", Object.class).invoke(null, machine);
  }

  /** Begins the current rules if they begin at this entry. */
  void followRules(LoggedCommand entry) throws IOException, ReflectiveOperationException {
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

  private static @Nullable Class<?> find(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  static boolean isDurable(Class<?> type) {
    return DURABLE != null && DURABLE.isAssignableFrom(type);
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
  void fireTimers(LoggedCommand entry) throws ReflectiveOperationException {
    if (HOOKS != null) {
      HOOKS
          .getMethod("beforeEntry", Object.class, long.class, int.class)
          .invoke(null, machine, entry.index(), entry.place().version());
    }
    if (nextDeadline == null) {
      return;
    }
    Instant now = Instant.ofEpochMilli(entry.time());
    Instant latest = null;
    int unmoved = 0;
    for (Instant due = (Instant) nextDeadline.invoke(machine);
        due != null && !due.isAfter(now);
        due = (Instant) nextDeadline.invoke(machine)) {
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
      requireNonNull(TIMED).getMethod("onTime", Instant.class).invoke(machine, now);
    }
  }

  @Nullable
  Object apply(LoggedCommand logged, Object command) {
    Place place = logged.place();
    open = place;
    return machine.apply(new Entry<>(
        place.index(),
        place.term(),
        Instant.ofEpochMilli(logged.time()),
        command,
        place.version()));
  }

  /** Returns whether this exception of {@code apply} stops a server. */
  boolean isFaultOfServer(Exception failure) {
    try {
      return (Boolean)
          StateMachine.class.getMethod("isFaultOfServer", Exception.class).invoke(machine, failure);
    } catch (NoSuchMethodException e) {
      return failure instanceof IOException || failure instanceof UncheckedIOException;
    } catch (ReflectiveOperationException e) {
      return true; // A server stops too if the state machine cannot judge its exception.
    }
  }

  void endBatch() throws ReflectiveOperationException {
    if (durable != null && open != null) {
      durable.getMethod("endBatch", POSITION).invoke(machine, position(open));
    }
    open = null;
  }

  long digest() throws ReflectiveOperationException {
    endBatch();
    return machine.digest();
  }

  /** Writes a snapshot. Returns false if the state machine has none. */
  boolean snapshot(Path file, Place place) throws IOException, ReflectiveOperationException {
    open = place;
    endBatch();
    try (StateMachine.Capture capture = POSITION == null
            ? machine.snapshot()
            : (StateMachine.Capture) StateMachine.class
                .getMethod("snapshot", POSITION)
                .invoke(machine, position(place));
        OutputStream out =
            new BufferedOutputStream(pulse.track(Files.newOutputStream(file)), BUFFER_BYTES)) {
      if (capture != null) {
        capture.writeTo(out);
      }
      return capture != null;
    }
  }

  void restore(Path file, long offset, Place place)
      throws IOException, ReflectiveOperationException {
    useRules(place.secret());
    restore(Files.newInputStream(file), offset, place);
  }

  private void restore(InputStream content, long offset, Place place)
      throws IOException, ReflectiveOperationException {
    try (InputStream in = new BufferedInputStream(pulse.track(content), BUFFER_BYTES)) {
      in.skipNBytes(offset);
      if (POSITION == null) {
        machine.restore(in);
      } else {
        StateMachine.class
            .getMethod("restore", InputStream.class, POSITION)
            .invoke(machine, in, position(place));
      }
    }
    open = place;
    endBatch();
    if (durable != null) {
      durable.getMethod("sync").invoke(machine);
    }
  }

  private Object position(Place place) throws ReflectiveOperationException {
    return requireNonNull(POSITION)
        .getMethod("of", String.class, long.class, long.class, int.class)
        .invoke(null, cluster, place.index(), place.term(), place.version());
  }

  void close() throws Exception {
    if (durable != null) {
      durable.getMethod("onClosed").invoke(machine);
    } else if (machine instanceof AutoCloseable closeable) {
      closeable.close();
    }
    FileTrees.delete(directory);
  }
}
