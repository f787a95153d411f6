// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.Serializable;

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
    /** Commands in flight in one of many groups, until the log cleaner has done a round. */
    CLEANER,
    /** The transfer of a snapshot. The amount is the round trip in milliseconds. */
    TRANSFER,

    /** A new server gets the database. The amount is its size in MiB. */
    CATCH_UP,
    /** A client gets a backup of that database from the leader. */
    BACKUP,
    LEADER_KILLED,
    /** SIGSTOP pauses the leader, so its connections stay open. */
    LEADER_VANISHES,
    /** The same as {@link #IN_FLIGHT}, for linearizable reads. */
    READ,
    /** Threads on each server that wait for their commands. The amount counts those of one. */
    WRITERS,
    /** The same as {@link #WRITERS}, but nine of ten requests are linearizable reads. */
    MOSTLY_READERS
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
    return kind == Kind.CLEANER || kind == Kind.TRANSFER;
  }

  /** Returns the part of this load for one of several generators. */
  public Load share(int generator, int generators) {
    return isOnAllServers()
        ? this
        : new Load(kind, (amount + generators - 1 - generator) / generators, commandBytes);
  }

  public boolean isOnAllServers() {
    return kind == Kind.WRITERS || kind == Kind.MOSTLY_READERS;
  }

  public String title() {
    return switch (kind) {
      case IN_FLIGHT -> commandBytes + " B x " + amount;
      case PER_SECOND, POISSON -> commandBytes + " B at " + amount + "/s";
      case CLEANER -> "one group x " + amount;
      case TRANSFER -> "snapshot at " + amount + " ms";
      case CATCH_UP -> "catch-up of " + amount + " MiB";
      case BACKUP -> "backup of " + amount + " MiB";
      case LEADER_KILLED -> "leader killed";
      case LEADER_VANISHES -> "leader vanishes";
      case READ -> "read x " + amount;
      case WRITERS -> "3 x " + amount + " threads: writes";
      case MOSTLY_READERS -> "3 x " + amount + " threads: 90 % reads";
    };
  }
}
