// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import java.time.Duration;

/** The time limits of a cluster. */
enum Timing {
  /** The first leader stays, also if a busy machine stops a thread for some seconds. */
  STEADY(Duration.ofSeconds(10), Duration.ofSeconds(10)),

  /**
   * The servers replace a leader that has stopped or hangs. They may also replace one by accident.
   */
  FAILOVER(Duration.ofMillis(400), Duration.ofSeconds(3));

  private final Duration electionTimeout;
  private final Duration maxStall;

  Timing(Duration electionTimeout, Duration maxStall) {
    this.electionTimeout = electionTimeout;
    this.maxStall = maxStall;
  }

  RaftConfig config() {
    return RaftConfig.builder()
        .electionTimeout(electionTimeout)
        .heartbeatInterval(Duration.ofMillis(40))
        .maxApplyStall(maxStall)
        .maxWriteStall(maxStall)
        .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).build())
        .build();
  }
}
