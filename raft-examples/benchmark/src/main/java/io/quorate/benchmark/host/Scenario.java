// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

/**
 * The way in which a cluster of three servers is used. Each server has a process of its own, except
 * in {@link #ONE_JVM}. A peer supports only the scenarios in which a part names it.
 */
public enum Scenario {
  /** The process of the leader proposes. */
  LEADER(1, 0),
  ONE_JVM(1, 0),
  /** The leader always sends new entries to both followers at once. */
  NOT_THRIFTY(1, 0),
  /** The process of a follower proposes. */
  FOLLOWER(1, 0),
  /** Each server leads a third of the groups, and proposes in these in turn. */
  MANY_GROUPS(100, 0),
  THOUSAND_GROUPS(1000, 0),
  /** Many groups with short logs after a snapshot, so that the log cleaner's rounds come soon. */
  BUSY_GROUPS(100, 0),
  /** The servers reach each other through a proxy that delays their messages. */
  LONG_LINK(1, 0),
  /** The first leader stays, whichever server it is. */
  START(1, 0),
  /** Any server may lead, and all libraries have the same election timeout. */
  FAILOVER(1, 0),
  /** The state is a large database, and the heap is small. */
  DATABASE(1, 0),
  /** The same cluster, beside which the benchmark copies the database itself. */
  PLAIN_COPY(1, 0),
  /** A client uses a lock and a map. */
  STRUCTURES(1, 1),
  ONE_CLIENT(1, 1),
  MANY_CLIENTS(1, 16),
  /** The clients share their network thread. */
  CLIENTS_ON_ONE_THREAD(1, 16),
  /** The state has 64 MiB, and the snapshot policy is the default. */
  LARGE_SNAPSHOTS(1, 0),
  NO_SNAPSHOTS(1, 0),
  /** The leader has 10,000 waiting watches, and the state has 100,000 timers. */
  WAITING(1, 0),
  /** The leader increments the ready counter of its library. */
  READY_COUNTER(1, 0),
  READS(1, 1),
  HEDGED_READS(1, 1);

  public static final int SERVERS = 3;
  public static final int HEDGING_MILLIS = 20;
  public static final int ROUND_TRIP_MILLIS = 40;

  /** The default of Quorate and of SOFAJRaft. Both send ten heartbeats in that time. */
  public static final int ELECTION_MILLIS = 1000;

  private final int groups;
  private final int clients;

  Scenario(int groups, int clients) {
    this.groups = groups;
    this.clients = clients;
  }

  public boolean isReading() {
    return this == READS || this == HEDGED_READS;
  }

  public boolean hasDatabase() {
    return this == DATABASE || this == PLAIN_COPY;
  }

  boolean hasAnyLeader() {
    return this == START || this == FAILOVER;
  }

  int groups() {
    return groups;
  }

  /** Returns the number of clients. They share a fourth process. */
  public int clients() {
    return clients;
  }
}
