// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

/**
 * The form of a cluster of three server processes. A peer supports only the scenarios in which a
 * part names it.
 */
public enum Scenario {
  /** One group with the default settings, whose state machine is a ledger with JSON. */
  LEDGER(1, 0),
  TLS(1, 0),
  /** The ledger is read with a lease. */
  LEASE_READS(1, 0),
  /** The state machine only counts commands, as it does in the following scenarios. */
  BYTES(1, 0),
  /** The servers are as far apart as the zones of a region. */
  ZONES(1, 2),
  ZONES_WITH_TLS(1, 2),
  LONG_LINK(1, 40),
  /** Each server leads a third of the groups, and proposes in these in turn. */
  MANY_GROUPS(100, 0),
  /** Many groups with short logs after a snapshot, so that the log cleaner's rounds come soon. */
  BUSY_GROUPS(100, 0),
  /** Any server may lead, and all libraries have the same election timeout. */
  FAILOVER(1, 0),
  /** The state is a large database, and the heap is small. */
  DATABASE(1, 0),
  /** The same cluster, beside which the benchmark copies the database itself. */
  PLAIN_COPY(1, 0);

  public static final int SERVERS = 3;

  /** The default of Quorate and of SOFAJRaft. Both send ten heartbeats in that time. */
  public static final int ELECTION_MILLIS = 1000;

  private final int groups;
  private final int roundTripMillis;

  Scenario(int groups, int roundTripMillis) {
    this.groups = groups;
    this.roundTripMillis = roundTripMillis;
  }

  boolean hasLedger() {
    return this == LEDGER || this == TLS || this == LEASE_READS;
  }

  public boolean hasDatabase() {
    return this == DATABASE || this == PLAIN_COPY;
  }

  public boolean hasTls() {
    return this == TLS || this == ZONES_WITH_TLS;
  }

  /** Returns whether the servers reach each other through proxies that delay their messages. */
  public boolean hasProxies() {
    return roundTripMillis > 0;
  }

  public int roundTripMillis() {
    return roundTripMillis;
  }

  int groups() {
    return groups;
  }
}
