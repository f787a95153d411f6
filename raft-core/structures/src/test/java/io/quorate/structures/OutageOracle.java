// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.testing.simulation.world.ResidentHost;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that the servers end a registration only if its process has had its chance: at some time
 * when its lease was over, the group must have been committing for half a lease without a break.
 */
final class OutageOracle {
  private final ResidentHost<?, ?, ?> host;
  private final LeaseOracle oracle;

  /** The true times at which any process has learnt of a commit. */
  private final NavigableSet<Long> commits = new TreeSet<>();

  /** When the last confirmed renewal of each open registration was sent. */
  private final Map<ClaimId, Long> renewedAt = new HashMap<>();

  private final Set<ClaimId> ended = new HashSet<>();

  private long lastSentAt;

  OutageOracle(ResidentHost<?, ?, ?> host, LeaseOracle oracle) {
    this.host = host;
    this.oracle = oracle;
  }

  void confirmed(Command command, long sentAt) {
    commits.add(host.now());
    lastSentAt = Math.max(lastSentAt, sentAt);
    if (command instanceof Command.Acquire acquire && acquire.lock().isOfRegistration()) {
      renewedAt.put(acquire.id(), sentAt);
    } else if (command instanceof Command.Renew renew) {
      for (Command.Renewal claim : renew.claims()) {
        renewedAt.computeIfPresent(
            new ClaimId(renew.owner(), claim.number()), (id, old) -> Math.max(old, sentAt));
      }
    }
  }

  /** Returns whether a command was confirmed that was sent at this time or later. */
  boolean hasCommitted(long sentAt) {
    return lastSentAt >= sentAt;
  }

  void onEnded(ClaimId id) {
    // The simulated gate is always open, so a claim can be older than the rules that it needs.
    Long since = renewedAt.remove(id);
    if (!ended.add(id) || since == null || oracle.isReleased(id) || !oracle.hadVersion2At(since)) {
      return;
    }
    long lease = oracle.lease.toNanos();
    long begin = since;
    long last = since;
    boolean hadChance = false;
    for (long time : commits.tailSet(since)) {
      begin = time - last > 2 * lease / 5 ? time : begin;
      last = time;
      hadChance |= time - begin >= lease / 2 && time - since >= (1 - LeaseOracle.DRIFT) * lease;
    }
    oracle.require(hadChance, "an outage ends no registration");
  }
}
