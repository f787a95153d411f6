// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.Serializable;
import java.util.OptionalInt;

/**
 * The requests of a measurement.
 *
 * @param amount number of requests in flight, or in each second
 * @param commandBytes size of each command
 */
public record Load(Kind kind, int amount, int commandBytes) implements Serializable {
  /** The kinds of requests. All except the first are due at a fixed rate. */
  public enum Kind {
    /** A command starts when another one ends. */
    IN_FLIGHT,
    PER_SECOND,
    /** Reads that see the client's own write, while the leader is paused. */
    OWN_WRITE_WITHOUT_LEADER,
    LINEARIZABLE_WITHOUT_LEADER,
    LINEARIZABLE_WITHOUT_FOLLOWER
  }

  public static Load inFlight(int commands, int commandBytes) {
    return new Load(Kind.IN_FLIGHT, commands, commandBytes);
  }

  public static Load perSecond(int commands, int commandBytes) {
    return new Load(Kind.PER_SECOND, commands, commandBytes);
  }

  /** Returns the part of this load for one of several generators. */
  public Load share(int generator, int generators) {
    return new Load(kind, (amount + generators - 1 - generator) / generators, commandBytes);
  }

  /** Returns the number of the server that is paused during the measurement. Server 0 leads. */
  public OptionalInt pausedServer() {
    return switch (kind) {
      case IN_FLIGHT, PER_SECOND -> OptionalInt.empty();
      case OWN_WRITE_WITHOUT_LEADER, LINEARIZABLE_WITHOUT_LEADER -> OptionalInt.of(0);
      case LINEARIZABLE_WITHOUT_FOLLOWER -> OptionalInt.of(1);
    };
  }

  public String title() {
    return switch (kind) {
      case IN_FLIGHT -> commandBytes + " B x " + amount;
      case PER_SECOND -> commandBytes + " B at " + amount + "/s";
      case OWN_WRITE_WITHOUT_LEADER -> "leader paused: after own write";
      case LINEARIZABLE_WITHOUT_LEADER -> "leader paused: linearizable";
      case LINEARIZABLE_WITHOUT_FOLLOWER -> "follower paused: linearizable";
    };
  }
}
