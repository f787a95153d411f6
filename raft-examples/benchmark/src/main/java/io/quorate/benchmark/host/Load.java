// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.Serializable;
import java.util.OptionalInt;

/**
 * The requests of a measurement.
 *
 * @param amount number of requests in flight, or in each second, unless the kind says otherwise
 * @param commandBytes size of each command
 */
public record Load(Kind kind, int amount, int commandBytes) implements Serializable {
  /** The kinds of requests. */
  public enum Kind {
    /** A command starts when another one ends. */
    IN_FLIGHT,
    PER_SECOND,
    POISSON,
    /** The same as {@link #IN_FLIGHT}, for the writes to a map. */
    PUT,
    /** One thread takes a lock and releases it. */
    LOCK,
    /** Commands in flight in one of many groups, until the log cleaner has done a round. */
    CLEANER,
    /** The transfer of a snapshot. The amount is the round trip in milliseconds. */
    TRANSFER,
    /** The start of a new cluster, and its first command. */
    START,
    /** A new server gets the database. The amount is its size in MiB. */
    CATCH_UP,
    /** A client gets a backup of that database from the leader. */
    BACKUP,
    LEADER_KILLED,
    /** SIGSTOP pauses the leader, so its connections stay open. */
    LEADER_VANISHES,
    /** The same as {@link #IN_FLIGHT}, for linearizable reads. */
    READ,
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

  public static Load poisson(int perSecond, int commandBytes) {
    return new Load(Kind.POISSON, perSecond, commandBytes);
  }

  /** Returns whether a {@link Host} runs this load until an event has ended. */
  public boolean isEvent() {
    return kind == Kind.CLEANER || kind == Kind.TRANSFER || kind == Kind.START;
  }

  /** Returns the part of this load for one of several generators. */
  public Load share(int generator, int generators) {
    return new Load(kind, (amount + generators - 1 - generator) / generators, commandBytes);
  }

  /** Returns the number of the server that is paused during the measurement. Server 0 leads. */
  public OptionalInt pausedServer() {
    return switch (kind) {
      case OWN_WRITE_WITHOUT_LEADER, LINEARIZABLE_WITHOUT_LEADER -> OptionalInt.of(0);
      case LINEARIZABLE_WITHOUT_FOLLOWER -> OptionalInt.of(1);
      default -> OptionalInt.empty();
    };
  }

  public String title() {
    return switch (kind) {
      case IN_FLIGHT -> commandBytes + " B x " + amount;
      case PER_SECOND, POISSON -> commandBytes + " B at " + amount + "/s";
      case PUT -> "put x " + amount;
      case LOCK -> "lock and unlock";
      case CLEANER -> "one group x " + amount;
      case TRANSFER -> "snapshot at " + amount + " ms";
      case CATCH_UP -> "catch-up of " + amount + " MiB";
      case BACKUP -> "backup of " + amount + " MiB";
      case LEADER_KILLED -> "leader killed";
      case LEADER_VANISHES -> "leader vanishes";
      case READ -> "read x " + amount;
      case START -> "start to first write";
      case OWN_WRITE_WITHOUT_LEADER -> "leader paused: after own write";
      case LINEARIZABLE_WITHOUT_LEADER -> "leader paused: linearizable";
      case LINEARIZABLE_WITHOUT_FOLLOWER -> "follower paused: linearizable";
    };
  }
}
