// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

/** The properties that are checked in every run. Reports and documents name them by their ids. */
public enum Property {
  /** A term has one leader, elected by a quorum on the right disks. */
  ELECTION_SAFETY("I1", "election safety", "§3.4"),
  /** A leader only appends to its log. */
  LEADER_APPEND_ONLY("I2", "leader append-only", "§3.5"),
  /** Two logs that share an entry match up to that entry. */
  LOG_MATCHING("I3", "log matching", "§3.5"),
  /** A leader has all committed entries. */
  LEADER_COMPLETENESS("I4", "leader completeness", "§3.6.3"),
  /** State machines apply the same commands and have the same state. */
  STATE_MACHINE_SAFETY("I5", "state machine safety", "§3.6.3"),
  /** A quorum has each committed entry on disk. */
  COMMITTED_IS_DURABLE("I6", "committed entries are durable", "§3.8"),
  /** A server votes once in each term. */
  ONE_VOTE("I7", "one vote a term", "§3.4"),
  /** Terms and indexes never decrease. */
  MONOTONICITY("I8", "monotonicity", "figure 3.1"),
  /** A server's indexes agree with each other and with its disk. */
  INDEX_ORDER("I9", "order of a server's indexes", "figure 3.1"),
  /** No message promises what is not durable. */
  DURABLE_PROMISES("I10", "durability", "§3.8"),
  /** Successive quorums overlap. */
  QUORUM_OVERLAP("I11", "overlap of quorums", "§4.3"),
  /** One change runs at a time, and the newest configuration is in force. */
  ONE_CHANGE("I12", "one membership change at a time", "§4.1"),
  /** Reads see acknowledged writes, and histories are linearizable. */
  READS("I13", "linearizable reads", "§6.4"),
  /** Each command is applied at most once. */
  SESSIONS("I14", "exactly-once", "§6.3"),
  /** Every request ends. */
  FUTURES("I15", "outcomes of requests", "§6.2"),
  /**
   * Messages in flight, caches, writes and files are bounded, and nothing of deleted groups
   * remains.
   */
  RESOURCES("I16", "bounded resources", "§10.2"),
  /**
   * Leader services are fenced, they end in time unless a link is throttled or their process is
   * paused, and tokens only rise.
   */
  LEADER_SERVICES("I17", "services of the leader", ""),
  /**
   * Log timestamps never go back, and follow the true time unless the leader cannot decide or its
   * monotonic clock is wrong.
   */
  ENTRY_TIME("I18", "time of entries", ""),
  /** The change feed has exactly the applied commands, in order. */
  CHANGE_FEED("I19", "the change feed", ""),
  /**
   * A timer fires once, at the first entry that has reached its deadline, and in a healed cluster
   * without commands.
   */
  TIMERS("I20", "timers", ""),
  /**
   * An idempotency key lets one command through in its time; repeats get the first result, and
   * other commands are refused.
   */
  KEYS("I21", "idempotency keys", ""),
  /** A watch in a healed cluster ends once its condition holds. */
  WATCHES("I22", "watches", ""),
  /**
   * The commands of each node, and the successful ones of each remote client, take effect in their
   * order ({@code SenderOrder}).
   */
  SENDER_ORDER("I23", "order of each sender", ""),
  /** A second cluster at an old address refuses a caller ({@code WrongClusterDrill}). */
  GROUP_IDENTITY("I24", "identity of a group", ""),
  /** Only a removed server is told that it was removed ({@code JoinDrill}). */
  TRUE_REMOVALS("I25", "only a removed server is told so", ""),
  /** After all repairs, there is a leader. */
  LEADER_AFTER_HEALING("L1", "a leader after healing", "§3.9"),
  /** After all repairs, commands commit. */
  COMMIT_AFTER_HEALING("L2", "commits after healing", "§3.9"),
  /** After all repairs, the states become equal. */
  CONVERGENCE("L3", "convergence", "§3.9"),
  /** After all repairs, no membership change stays open. */
  JOINT_LEFT("L4", "joint configurations are left", "§4.3"),
  /** After all repairs, no transfer stays open. */
  TRANSFERS_END("L5", "transfers end", "§3.10"),
  STABLE_LEADER("L6", "a healthy idle cluster keeps its leader", "§9.6"),
  STABLE_TERM("L7", "a healthy cluster keeps its term", "§9.6"),
  LOST_QUORUM("L8", "a leader without a quorum steps down", "§6.2"),
  /** No backoff delays a write for long after a fault ({@code BackoffDrill}). */
  PROMPT_COMMIT("L9", "no pause outlasts its cause", ""),
  /**
   * Under overload, some server is always ready, and the leadership does not flap
   * ({@code OverloadDrill}).
   */
  OVERLOAD("L10", "an overloaded cluster serves", ""),
  /** A quiet group stays fast beside an overload or a catch-up ({@code CatchUpDrill}). */
  FAIR_TURNS("L11", "quiet work does not wait for backlogs", ""),
  /** A majority with very slow disks elects a leader ({@code SlowVotesDrill}). */
  SLOW_VOTES("L12", "a majority that can commit can elect", ""),
  /** No server stops without a reason. */
  NO_UNEXPECTED_STOP("X1", "servers stop only for a reason", "");

  private final String id;
  private final String title;
  private final String section;

  Property(String id, String title, String section) {
    this.id = id;
    this.title = title;
    this.section = section;
  }

  /** Returns the short name for tables, such as {@code I1}. */
  public String id() {
    return id;
  }

  /** Returns the name for sentences. */
  public String title() {
    return title;
  }

  /** Returns the section of the dissertation that explains the property, or an empty string. */
  public String section() {
    return section;
  }
}
