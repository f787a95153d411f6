// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.core.progress.CatchUp;
import io.quorate.core.progress.FullDiskFollower;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.VoteTally;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The role of a server, with the state that only this role has. {@link NodeState#become} makes
 * every change of the role.
 */
sealed interface Role {
  RaftRole kind();

  /** Returns the leader that this role knows, or null. */
  default @Nullable NodeId leader() {
    return null;
  }

  /** Follows a leader, or waits for one. A learner is a follower that never starts an election. */
  record Follower(@Nullable NodeId leader) implements Role {
    @Override
    public RaftRole kind() {
      return RaftRole.FOLLOWER;
    }
  }

  /** Asks whether it could win an election, without entering a new term (§9.6). */
  record PreCandidate(VoteTally tally) implements Role {
    @Override
    public RaftRole kind() {
      return RaftRole.PRE_CANDIDATE;
    }
  }

  /** Asks for votes in a new term. */
  record Candidate(VoteTally tally) implements Role {
    @Override
    public RaftRole kind() {
      return RaftRole.CANDIDATE;
    }
  }

  /** Leads its term. */
  final class Leader implements Role {
    private final NodeId self;

    /** The other members, sorted by id, as this leader sees them. */
    final List<Progress> followers = new ArrayList<>();

    /** Reads that a quorum has to confirm. */
    final ReadRounds reads;

    final ThriftTrial thriftTrial;

    /** Removed members that have sent commands. They may still acknowledge them, or return. */
    private final Map<NodeId, Progress> removedSenders = new TreeMap<>();

    /** Time of the election. */
    final long since;

    private long heartbeatDeadline;

    /** Time of the next check that a quorum answers. */
    long quorumDeadline;

    /** Time of the last check that a quorum answers. */
    long quorumCheckedAt;

    /** The membership change under way, or null. */
    @Nullable
    OngoingMembershipChange change;

    /** Announcements of witnesses that could not be written yet. */
    final Map<NodeId, Announcement> unwrittenWitnesses = new TreeMap<>();

    /** The rounds of the voters that return on new disks and have to catch up first. */
    final Map<NodeId, CatchUp> returning = new TreeMap<>();

    /**
     * Membership changes that wait until an entry of this term is committed (M6), or until a
     * transfer of the leadership has failed.
     */
    final List<ChangeRequest> earlyChanges = new ArrayList<>();

    /**
     * The lease has ended for the rest of this term, because this leader has asked another server
     * to start an election. The followers then vote in spite of the lease (T8).
     */
    boolean leaseVoid;

    Leader(NodeState state) {
      self = state.self;
      since = state.now;
      reads = new ReadRounds(state.options.lease());
      thriftTrial = new ThriftTrial(state.options);
      heartbeatDeadline = state.now + state.options.heartbeatInterval();
      quorumDeadline = state.now + state.options.electionTimeout();
      quorumCheckedAt = state.now;
    }

    /** Tracks a member, and sends it the entries from this index on. */
    void add(NodeId member, long nextIndex, NodeState state) {
      Progress former = removedSenders.remove(member);
      long replicationId = state.newReplicationId();
      Progress follower = former == null
          ? new Progress(member, replicationId, nextIndex, state.options, state.now)
          : new Progress(former, replicationId, nextIndex, state.now);
      follower.fullDisk.resume(state.waitsForRoom.remove(member));
      followers.add(follower);
      followers.sort(Comparator.comparing(progress -> progress.id));
    }

    /** Stops tracking the followers that are no longer members. */
    void removeLeaving(NodeState state) {
      for (Iterator<Progress> all = followers.iterator(); all.hasNext(); ) {
        Progress follower = all.next();
        if (follower.isLeaving()) {
          follower.snapshot.cancel(state.outbox);
          all.remove();
          reads.forget(follower.id);
          removedSenders.put(follower.id, follower);
        }
      }
    }

    /** Forgets the removed senders whose commands all lie before the base. */
    void forgetSenders(long base) {
      if (!removedSenders.isEmpty()) {
        removedSenders.values().removeIf(former -> !former.commit.awaits(Math.max(1, base)));
      }
    }

    /** Returns the member or former member that has sent this unapplied command, or null. */
    @Nullable
    Progress senderOf(long command) {
      return senders()
          .filter(follower -> follower.forwarded.contains(command))
          .findFirst()
          .orElse(null);
    }

    /** Returns the servers that may have sent commands, also those that are removed by now. */
    Stream<Progress> senders() {
      return Stream.concat(followers.stream(), removedSenders.values().stream());
    }

    /** Returns the progress of another member, or null. */
    @Nullable
    Progress follower(NodeId id) {
      for (Progress follower : followers) {
        if (follower.id.equals(id)) {
          return follower;
        }
      }
      return null;
    }

    /**
     * Returns the progress of another member if it counts in quorums, or null: see
     * FollowerDiskIdentity.
     */
    @Nullable
    Progress reliable(NodeId id) {
      return ifReliable(follower(id));
    }

    /** Returns the same, or the progress of a removed sender, whose last report still holds. */
    @Nullable
    Progress reliableOrRemoved(NodeId id) {
      return ifReliable(removedSenders.getOrDefault(id, follower(id)));
    }

    private static @Nullable Progress ifReliable(@Nullable Progress follower) {
      return follower == null || follower.disk.isLost() ? null : follower;
    }

    /**
     * Returns a configuration that also knows the witnesses whose announcements are not written.
     */
    ClusterConfiguration withWitnesses(ClusterConfiguration now) {
      unwrittenWitnesses.keySet().retainAll(now.members());
      ClusterConfiguration known = now;
      for (Map.Entry<NodeId, Announcement> witness : unwrittenWitnesses.entrySet()) {
        known = known.with(witness.getKey(), witness.getValue());
      }
      return known;
    }

    /** Returns whether heartbeats are due. If so, sets the time of the next ones. */
    boolean startHeartbeat(NodeState state) {
      if (state.now - heartbeatDeadline < 0) {
        return false;
      }
      heartbeatDeadline = state.now + heartbeatInterval(state);
      return true;
    }

    /**
     * Brings the next heartbeat forward if a follower has just reported a shorter election timeout.
     */
    void hastenHeartbeat(NodeState state) {
      heartbeatDeadline = Math.min(heartbeatDeadline, state.now + heartbeatInterval(state));
    }

    /**
     * Returns the time between heartbeats. It is the configured time, or less in proportion if a
     * follower that answers has a shorter election timeout than this leader.
     */
    private long heartbeatInterval(NodeState state) {
      long timeout = state.options.electionTimeout();
      long shortest = timeout;
      for (Progress follower : followers) {
        boolean answers = follower.contact.isHeardWithin(timeout, state.now);
        long own = answers ? follower.contact.report().electionTimeoutNanos() : 0;
        shortest = own > 0 ? Math.min(shortest, own) : shortest;
      }
      double share = (double) shortest / timeout;
      return Math.max(1, (long) (state.options.heartbeatInterval() * share));
    }

    long heartbeatDeadline() {
      return heartbeatDeadline;
    }

    /** Sends heartbeats and checks the quorum again after quiescence. */
    void resume(NodeState state) {
      heartbeatDeadline = state.now;
      quorumDeadline = state.now + state.options.electionTimeout();
      quorumCheckedAt = state.now;
    }

    /** Ends the requests that only this leader could complete. */
    void leave(NodeState state, Role next) {
      // A later leader may commit the entries above the commit index, or overwrite them.
      state.outbox.add(new Effect.ProposalsUnknown(state.commitIndex));
      reads.failAll(state, next);
      if (change != null) {
        state.outbox.add(new Effect.ChangeEnded(change.request, new ChangeOutcome.Unknown()));
      }
      for (ChangeRequest request : earlyChanges) {
        state.outbox.add(new Effect.ChangeEnded(request, new ChangeOutcome.NotLeader()));
      }
      state.waitsForRoom.clear();
      for (Progress follower : followers) {
        follower.snapshot.cancel(state.outbox);
        FullDiskFollower.Wait wait = follower.fullDisk.currentWait();
        if (wait != null) {
          state.waitsForRoom.put(follower.id, wait);
        }
      }
    }

    @Override
    public NodeId leader() {
      return self;
    }

    @Override
    public RaftRole kind() {
      return RaftRole.LEADER;
    }
  }

  /** Does nothing any more. */
  record Stopped(String reason, Remedy remedy) implements Role {
    @Override
    public RaftRole kind() {
      return RaftRole.STOPPED;
    }
  }
}
