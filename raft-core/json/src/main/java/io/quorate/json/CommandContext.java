// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The place of a {@link TypedCommand} or a timer in the log, which is the same on all servers. */
public final class CommandContext {
  private final long index;
  private final Instant time;
  private final int version;
  private final @Nullable Emitter events;

  /** Whether the call has refused or failed. The emitter's lock guards it. */
  boolean isTakenBack;

  CommandContext(long index, Instant time, int version, @Nullable Emitter events) {
    this.events = events;
    this.index = index;
    this.time = requireNonNull(time, "time");
    this.version = version;
  }

  /**
   * Returns a context, with which a test can apply a command without a cluster. It drops events.
   */
  public static CommandContext of(long index, Instant time, int version) {
    return new CommandContext(index, time, version, null);
  }

  /** Returns the {@linkplain io.quorate.Entry#index index}, which can serve as a unique id. */
  public long index() {
    return index;
  }

  /** Returns the {@linkplain io.quorate.Entry#time time}. Use it instead of a clock. */
  public Instant time() {
    return time;
  }

  /** Returns the {@linkplain io.quorate.Entry#version version} that all servers support. */
  public int version() {
    return version;
  }

  /**
   * Tells the readers of {@link Caller#follow} of a change. They get a copy of the event as it is
   * now, and nothing if the command refuses or throws.
   *
   * <p>This method never throws. An event that {@link TypedService#withEvents} has not declared,
   * that JSON cannot carry, that needs a later version, or that another thread emits after the
   * command has returned is a gap for all readers, and causes the finding {@code event-lost}.
   */
  public void emit(Object event) {
    if (events != null) {
      events.emit(event, this);
    }
  }
}
