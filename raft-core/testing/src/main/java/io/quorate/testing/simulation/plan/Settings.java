// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.core.api.CoreOptions;
import io.quorate.model.NodeId;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.SessionLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a whole run: the size of the cluster, the settings of its servers, and the speed of
 * healthy disks. Values that are not explained here are settings of {@link RaftConfig}.
 *
 * @param seed seed for everything that the plan leaves to chance, such as latencies and election
 *     timeouts
 * @param voters number of servers that begin as voters
 * @param chaosMillis duration of the first phase of the run, in which the events of the plan happen
 * @param electionMillis election timeout
 * @param heartbeatMillis heartbeat interval
 * @param requestMillis time after which a request of a client ends at the latest
 * @param leases whether reads may rely on leases. Clocks then differ by no more than {@code drift}.
 * @param drift difference of clocks that the servers expect
 * @param timers whether servers start elections themselves. Otherwise they campaign only on
 *     request.
 * @param preVote whether a server asks for pre-votes before it campaigns. Without this,
 *     {@code stickiness} and {@code checkQuorum}, elections are as frequent as in the paper, and
 *     must be as safe.
 * @param stickiness whether a server that hears a leader ignores candidates
 * @param checkQuorum whether a leader steps down if no quorum answers
 * @param maxInflightAppends number of appends that a leader sends without waiting for an answer
 * @param maxApplyBytes size of the entries that a state machine gets at once
 * @param snapshotEvery number of entries after which a server takes a snapshot, or 0 for only on
 *     request
 * @param trailing number of entries that stay in the log before a snapshot
 * @param keep number of snapshots that a server keeps
 * @param chunkBytes size of the parts in which a snapshot is sent
 * @param designated whether the first two servers take the snapshots for all servers
 * @param diskMicros longest duration of a disk access
 * @param applyMicros longest time that a state machine needs for a batch
 * @param snapshotMicros longest time that a server needs to write a snapshot or a received part of
 *     one
 * @param durableState whether state machines are durable themselves, so that they survive a restart
 * @param keys number of keys of each kind that the commands use
 * @param maxApplyStallMillis time for which a leader's state machine may make no progress
 * @param stayDown servers that stay down in the second phase, as far as the others can go on
 *     without them. If the list is not empty, servers that are already down come first.
 * @param groups number of further groups that share the servers with the first one. If it is 0,
 *     each server is only there for one node.
 * @param seeded whether the servers know only their seeds, and form their cluster by themselves
 * @param witness whether the last of the first voters is a witness, which has no state machine
 * @param clientSessions number of sessions that remote clients can have at the same time
 * @param features the features of the run that have no setting of their own
 */
public record Settings(
    long seed,
    int voters,
    long chaosMillis,
    long electionMillis,
    long heartbeatMillis,
    long requestMillis,
    boolean leases,
    double drift,
    boolean timers,
    boolean preVote,
    boolean stickiness,
    boolean checkQuorum,
    int maxInflightAppends,
    long maxApplyBytes,
    long maxPendingBytes,
    long maxBatchBytes,
    long maxInflightBytes,
    long cacheBytes,
    long snapshotEvery,
    long trailing,
    int keep,
    int chunkBytes,
    boolean designated,
    long diskMicros,
    long applyMicros,
    long snapshotMicros,
    boolean durableState,
    int keys,
    long maxApplyStallMillis,
    List<NodeId> stayDown,
    int groups,
    boolean seeded,
    boolean witness,
    int clientSessions,
    List<RunFeature> features) {

  /** Size of the largest command: 1 KiB of the user and the number that the simulation adds. */
  public static final int MAX_COMMAND_BYTES = 1024 + Long.BYTES;

  /** Limits for plans that people edit. Larger runs would take too long. */
  private static final int MAX_VOTERS = 9;

  private static final int MAX_GROUPS = 9;

  private static final long MAX_CHAOS_MILLIS = Duration.ofHours(1).toMillis();

  public Settings {
    if (voters < 1 || voters > MAX_VOTERS) {
      throw new IllegalArgumentException("voters is " + voters + ", must be 1 to " + MAX_VOTERS);
    }
    if (chaosMillis < 0 || chaosMillis > MAX_CHAOS_MILLIS) {
      throw new IllegalArgumentException(
          "chaosMillis is " + chaosMillis + ", must be 0 to " + MAX_CHAOS_MILLIS);
    }
    if (groups < 0 || groups > MAX_GROUPS) {
      throw new IllegalArgumentException("groups is " + groups + ", must be 0 to " + MAX_GROUPS);
    }
    if (witness && voters < 3) {
      throw new IllegalArgumentException("a witness needs at least two other voters");
    }
    if (!features.stream().allMatch(RunFeature::isListed)) {
      throw new IllegalArgumentException("features names one that has a setting of its own");
    }
  }

  /** Returns whether the run has this feature. */
  public boolean has(RunFeature feature) {
    return feature.isIn(this);
  }

  /** Returns the name of the n-th server, counted from 1. */
  public static NodeId server(int n) {
    return NodeId.of("n" + n);
  }

  /** Returns the servers that the cluster begins with. */
  public List<NodeId> firstVoters() {
    return IntStream.rangeClosed(1, voters).mapToObj(Settings::server).toList();
  }

  /** Returns whether this server has no state machine. */
  public boolean isWitness(NodeId server) {
    return witness && server.equals(server(voters));
  }

  /** Returns the limits for the sessions of remote clients. Each one has room for few commands. */
  public SessionLimits sessionLimits() {
    return new SessionLimits(false, clientSessions, SessionLimits.MIN_SESSION_BYTES);
  }

  /** Returns how long idempotency keys are kept. In every second run, some expire. */
  public Duration keyTime() {
    return seed / 6 % 2 == 0 ? Duration.ofDays(7) : Duration.ofMillis(3 * electionMillis);
  }

  /**
   * Returns the size of the table of idempotency keys. It is small only without outages of
   * databases, because a command that they undo would fill it on some servers alone.
   */
  public int maxKeys() {
    return seed / 12 % 3 == 0 && !has(RunFeature.DATABASE_OUTAGES) ? 3 : 1000;
  }

  /** Returns the number of shared threads for state machines. Further groups outnumber them. */
  public int applyThreads() {
    return groups > 1 && seed / 5 % 2 == 0 ? 2 : 1;
  }

  /** Returns the longest call on a shared thread: a turn has several calls, or only one. */
  public long callNanos() {
    return Workers.TURN_NANOS * (seed / 7 % 3 == 0 ? 1 : seed / 7 % 3 == 1 ? 3 : 12);
  }

  /** Returns the duration of the first phase in nanoseconds. */
  public long chaosNanos() {
    return TimeUnit.MILLISECONDS.toNanos(chaosMillis);
  }

  /** Returns the election timeout in nanoseconds. */
  public long electionNanos() {
    return TimeUnit.MILLISECONDS.toNanos(electionMillis);
  }

  /** Returns the settings for the servers. */
  public RaftConfig config() {
    SnapshotPolicy policy = SnapshotPolicy.ON_DEMAND.toBuilder()
        .everyEntries(snapshotEvery)
        .adaptive(has(RunFeature.ADAPTIVE_SNAPSHOTS))
        .trailingEntries(trailing)
        .keep(keep)
        .chunkBytes(chunkBytes)
        .designated(designated ? List.of(server(1), server(2)) : List.of())
        .build();
    return RaftConfig.builder()
        .electionTimeout(Duration.ofMillis(electionMillis))
        .heartbeatInterval(Duration.ofMillis(heartbeatMillis))
        .requestTimeout(Duration.ofMillis(requestMillis))
        .maxApplyStall(Duration.ofMillis(maxApplyStallMillis))
        .leaseReads(leases)
        .maxClockDrift(drift)
        .electionTimers(timers)
        .maxPendingBytes(maxPendingBytes)
        .maxBatchBytes(maxBatchBytes)
        .maxCommandBytes(MAX_COMMAND_BYTES)
        .maxInflightBytes(maxInflightBytes)
        .cacheBytes(cacheBytes)
        .snapshots(policy)
        .build();
  }

  /** Returns whether a server with these settings accepts every command of a simulation. */
  public static boolean acceptsAll(RaftConfig config) {
    return config.maxCommandBytes() >= MAX_COMMAND_BYTES;
  }

  /** Returns the settings of a server after a change. */
  public RaftConfig config(Action.ChangeSettings change) {
    return config().toBuilder()
        .electionTimeout(Duration.ofMillis(change.electionMillis()))
        .heartbeatInterval(Duration.ofMillis(change.heartbeatMillis()))
        .maxApplyStall(Duration.ofMillis(change.maxApplyStallMillis()))
        .leaseReads(leases && change.leases())
        .maxCommandBytes(change.maxCommandBytes())
        .build();
  }

  /**
   * Returns the member from which a server copies committed entries while it has no vote, or null.
   * In one of three runs, each server copies from the one before it.
   */
  public @Nullable NodeId copyFrom(NodeId server) {
    int number = Integer.parseInt(server.value().substring(1));
    return seed % 3 == 0 && number > 1 ? server(number - 1) : null;
  }

  /**
   * Returns the options for the core of a server: those that users can set, and those that only
   * tests can set.
   */
  public CoreOptions coreOptions(RaftConfig config) {
    return NodeStarter.coreOptions(config).with(options -> {
      options.preVote = preVote;
      options.checkQuorum = checkQuorum;
      options.stickiness = stickiness;
      options.maxInflightAppends = maxInflightAppends;
      options.maxApplyBytes = maxApplyBytes;
      if (has(RunFeature.SHORT_FAILURE_LISTS)) {
        options.maxListedFailures = 0;
      }
      if (has(RunFeature.PATIENCE)) {
        options.busyGroups = 1;
      }
      if (has(RunFeature.THRIFT)) {
        options.thriftWindow = Math.min(options.thriftWindow, 2);
        options.commitDelay = options.heartbeatInterval / 4;
      }
    });
  }
}
