// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/** The place of a {@link TypedCommand} in the log, which is the same on all servers. */
public final class CommandContext {
  private final long index;
  private final Instant time;
  private final int version;

  private CommandContext(long index, Instant time, int version) {
    this.index = index;
    this.time = requireNonNull(time, "time");
    this.version = version;
  }

  /** Returns a context, with which a test can apply a command without a cluster. */
  public static CommandContext of(long index, Instant time, int version) {
    return new CommandContext(index, time, version);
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
}
