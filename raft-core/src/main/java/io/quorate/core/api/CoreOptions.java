// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a {@code RaftCore}. All times are in nanoseconds. {@link #with} changes settings
 * by name.
 *
 * @param electionTimeout shortest time without a leader before a server starts an election, called
 *     T. Except for a turn, the actual time is random, from T to 2T.
 * @param heartbeatInterval longest time between two messages of a leader, below T
 * @param preVote whether a server asks if it could win before it starts an election (§9.6)
 * @param checkQuorum whether a leader steps down if it does not hear a quorum for T (§6.2)
 * @param stickiness whether a server that heard a leader within T ignores candidates (§4.2.3)
 * @param maxInflightAppends largest number of messages with entries that a follower has not
 *     answered
 * @param maxInflightBytes largest number of bytes in these messages; one message is always allowed
 * @param maxBatchEntries largest number of entries in one message
 * @param maxBatchBytes largest number of bytes in one message; one entry is always allowed
 * @param maxApplyBytes largest number of bytes of entries that the state machine receives before it
 *     reports progress; one entry is always allowed
 * @param cacheBytes number of bytes of the newest entries in memory. Entries that are not on disk
 *     yet stay in memory in any case.
 * @param electionTimers whether a server starts elections by itself
 * @param electsByTurns whether the first election after a leader goes by turns ({@code Succession})
 * @param waitsForSlowVotes whether slow disks extend an election ({@code ElectionTimeoutExtension})
 * @param restartWait longest time after its start for which this server's log counts as unconfirmed
 *     ({@code RestartWait})
 * @param leaseShare part of the followers' promises that a leader relies on for lease reads. It is
 *     below 1 because clocks have different speeds, and 0 without lease reads.
 * @param maxWriteStall time after which a leader steps down if a write is not complete
 * @param maxApplyStall time after which a leader transfers its leadership if its state machine
 *     makes no progress
 * @param requestTimeout time for which callers wait, and which the backlog of the state machine
 *     must not outlast; 0 if it may
 * @param commitDelay time for which a leader waits after the last message and the last
 *     acknowledgement before it sends a message only to report a new commit index. Usually another
 *     message follows soon and contains the index.
 * @param coalescingDelay time for which a commit index or a report may wait in a coalescing group
 *     ({@code CommitCoalescing})
 * @param busyGroups number of busy groups from which on the driver wants this one to coalesce
 * @param thriftWindow number of commits in a window of the {@code ThriftTrial}, or 0 if a leader
 *     always sends new entries to all followers at once, as it should without election timers
 * @param quiescence whether an idle group sends no heartbeats, because the server has many groups.
 *     The driver must then report which members do not run ({@link Input.MembersLost}).
 * @param raiseVersion whether a leader raises the version of the commands as soon as all members
 *     support a later one
 * @param baseVersion version with which a new group begins, and to which a leader raises an older
 *     one in any case, because all releases that work together support it
 * @param relayFrom member that relays committed entries to this server while it has no vote, or
 *     null if the leader sends them
 * @param witness whether this server has no state machine ({@code Witnesses})
 * @param joinsBySnapshot whether a member that joins with an empty log gets the leader's snapshot
 * @param copiesForNewMembers whether the leader takes that snapshot if it has none, because the
 *     state may have data from before the first entry
 * @param maxListedFailures number of left-out commands above which the hard state abbreviates them
 *     ({@code FailedCommandList})
 */
public record CoreOptions(
    long electionTimeout,
    long heartbeatInterval,
    boolean preVote,
    boolean checkQuorum,
    boolean stickiness,
    int maxInflightAppends,
    long maxInflightBytes,
    int maxBatchEntries,
    long maxBatchBytes,
    long maxApplyBytes,
    long cacheBytes,
    boolean electionTimers,
    boolean electsByTurns,
    boolean waitsForSlowVotes,
    long restartWait,
    double leaseShare,
    long maxWriteStall,
    long maxApplyStall,
    long requestTimeout,
    long commitDelay,
    long coalescingDelay,
    int busyGroups,
    int thriftWindow,
    boolean quiescence,
    boolean raiseVersion,
    int baseVersion,
    @Nullable NodeId relayFrom,
    boolean witness,
    boolean joinsBySnapshot,
    boolean copiesForNewMembers,
    int maxListedFailures) {
  public CoreOptions {
    if (heartbeatInterval <= 0 || heartbeatInterval >= electionTimeout) {
      throw new IllegalArgumentException("heartbeat interval "
          + heartbeatInterval / 1_000_000
          + " ms must be positive and below the election timeout "
          + electionTimeout / 1_000_000
          + " ms, or followers start elections against a running leader");
    }
    requirePositive("maxInflightAppends", maxInflightAppends);
    requirePositive("maxInflightBytes", maxInflightBytes);
    requirePositive("maxBatchEntries", maxBatchEntries);
    requirePositive("maxBatchBytes", maxBatchBytes);
    requirePositive("maxApplyBytes", maxApplyBytes);
    requirePositive("cacheBytes", cacheBytes);
    requirePositive("maxWriteStall", maxWriteStall);
    requirePositive("maxApplyStall", maxApplyStall);
    if (!(leaseShare >= 0 && leaseShare < 1)) {
      throw new IllegalArgumentException("leaseShare is " + leaseShare
          + ", must be from 0 to below 1, because clocks have different speeds");
    }
    if (leaseShare > 0 && !(checkQuorum && stickiness)) {
      throw new IllegalArgumentException("lease reads need checkQuorum and stickiness. Without"
          + " them, another leader could be elected during the lease");
    }
  }

  /** Returns the defaults with these times. */
  public static CoreOptions defaults(long electionTimeout, long heartbeatInterval) {
    Draft draft = new Draft();
    draft.electionTimeout = electionTimeout;
    draft.heartbeatInterval = heartbeatInterval;
    draft.maxWriteStall = 10 * electionTimeout;
    draft.maxApplyStall = 10 * electionTimeout;
    return draft.toOptions();
  }

  /** Returns whether there are lease reads, and so promises to leaders. */
  public boolean lease() {
    return leaseShare > 0;
  }

  /** Returns these options with some changes. */
  public CoreOptions with(Consumer<Draft> changes) {
    Draft draft = new Draft(this);
    changes.accept(draft);
    return draft.toOptions();
  }

  private static void requirePositive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " is " + value + ", must be at least 1");
    }
  }

  /** The same settings as mutable fields. */
  public static final class Draft {
    public long electionTimeout;
    public long heartbeatInterval;
    public boolean preVote = true;
    public boolean checkQuorum = true;
    public boolean stickiness = true;
    public int maxInflightAppends = 1024;
    public long maxInflightBytes = 16 << 20;
    public int maxBatchEntries = 4096;
    public long maxBatchBytes = 1 << 20;
    public long maxApplyBytes = 16 << 20;
    public long cacheBytes = 16 << 20;
    public boolean electionTimers = true;
    public boolean electsByTurns = true;
    public boolean waitsForSlowVotes = true;
    public long restartWait;
    public double leaseShare;
    public long maxWriteStall;
    public long maxApplyStall;
    public long requestTimeout;
    public long commitDelay;
    public long coalescingDelay;
    public int busyGroups = 16;
    public int thriftWindow;
    public boolean quiescence;
    public boolean raiseVersion;
    public int baseVersion = 1;
    public @Nullable NodeId relayFrom;
    public boolean witness;
    public boolean joinsBySnapshot;
    public boolean copiesForNewMembers;
    public int maxListedFailures = 32;

    private Draft() {}

    private Draft(CoreOptions options) {
      electionTimeout = options.electionTimeout;
      heartbeatInterval = options.heartbeatInterval;
      preVote = options.preVote;
      checkQuorum = options.checkQuorum;
      stickiness = options.stickiness;
      maxInflightAppends = options.maxInflightAppends;
      maxInflightBytes = options.maxInflightBytes;
      maxBatchEntries = options.maxBatchEntries;
      maxBatchBytes = options.maxBatchBytes;
      maxApplyBytes = options.maxApplyBytes;
      cacheBytes = options.cacheBytes;
      electionTimers = options.electionTimers;
      electsByTurns = options.electsByTurns;
      waitsForSlowVotes = options.waitsForSlowVotes;
      restartWait = options.restartWait;
      leaseShare = options.leaseShare;
      maxWriteStall = options.maxWriteStall;
      maxApplyStall = options.maxApplyStall;
      requestTimeout = options.requestTimeout;
      commitDelay = options.commitDelay;
      coalescingDelay = options.coalescingDelay;
      busyGroups = options.busyGroups;
      thriftWindow = options.thriftWindow;
      quiescence = options.quiescence;
      raiseVersion = options.raiseVersion;
      baseVersion = options.baseVersion;
      relayFrom = options.relayFrom;
      witness = options.witness;
      joinsBySnapshot = options.joinsBySnapshot;
      copiesForNewMembers = options.copiesForNewMembers;
      maxListedFailures = options.maxListedFailures;
    }

    private CoreOptions toOptions() {
      return new CoreOptions(
          electionTimeout,
          heartbeatInterval,
          preVote,
          checkQuorum,
          stickiness,
          maxInflightAppends,
          maxInflightBytes,
          maxBatchEntries,
          maxBatchBytes,
          maxApplyBytes,
          cacheBytes,
          electionTimers,
          electsByTurns,
          waitsForSlowVotes,
          restartWait,
          leaseShare,
          maxWriteStall,
          maxApplyStall,
          requestTimeout,
          commitDelay,
          coalescingDelay,
          busyGroups,
          thriftWindow,
          quiescence,
          raiseVersion,
          baseVersion,
          relayFrom,
          witness,
          joinsBySnapshot,
          copiesForNewMembers,
          maxListedFailures);
    }
  }
}
