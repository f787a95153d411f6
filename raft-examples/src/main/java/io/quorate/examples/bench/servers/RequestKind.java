// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import java.util.Locale;

/** The requests of a load. */
public enum RequestKind {
  /** Commands. */
  WRITE,
  /** Linearizable reads. The leader asks the other servers whether it still leads. */
  READ,
  /** Linearizable reads that the leader answers alone while it has a lease. */
  LEASE_READ;

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
