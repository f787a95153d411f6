// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a server. All have safe defaults, so set only what you want to change:
 *
 * <pre>{@code
 * RaftConfig config = RaftConfig.builder().electionTimeout(Duration.ofMillis(500)).build();
 * }</pre>
 *
 * <p>{@link Builder} explains each setting. Servers of one cluster can have different settings, for
 * example during a rolling upgrade.
 */
public final class RaftConfig {
  /** The default settings. */
  public static final RaftConfig DEFAULT = builder().build();

  private final Builder values;

  private RaftConfig(Builder values) {
    this.values = values;
    requirePositive("electionTimeout", values.electionTimeout);
    requirePositive("heartbeatInterval", values.heartbeatInterval);
    requirePositive("requestTimeout", values.requestTimeout);
    requirePositive("maxWriteStall", values.maxWriteStall);
    requirePositive("maxApplyStall", values.maxApplyStall);
    requirePositive("maxPendingBytes", values.maxPendingBytes);
    requirePositive("maxBatchBytes", values.maxBatchBytes);
    requirePositive("maxInflightBytes", values.maxInflightBytes);
    requirePositive("cacheBytes", values.cacheBytes);
    requirePositive("maxCommandBytes", values.maxCommandBytes);
    requirePositive("digestVersion", values.digestVersion);
    requireNonNull(values.snapshots, "snapshots");
    if (values.restartWait != null && values.restartWait.isNegative()) {
      throw new IllegalArgumentException(
          "restartWait is " + values.restartWait + ", must not be negative");
    }
    if (values.heartbeatInterval.compareTo(values.electionTimeout) >= 0) {
      throw new IllegalArgumentException("heartbeatInterval ("
          + values.heartbeatInterval.toMillis()
          + " ms) must be shorter than electionTimeout ("
          + values.electionTimeout.toMillis()
          + " ms), or followers start elections against a running leader: a tenth is usual");
    }
    if (values.maxCommandBytes > values.maxPendingBytes) {
      throw new IllegalArgumentException("maxCommandBytes (" + values.maxCommandBytes
          + ") is larger than maxPendingBytes (" + values.maxPendingBytes
          + "), so the largest commands could never be proposed");
    }
    if (!(values.maxClockDrift >= 0 && values.maxClockDrift < 1)) {
      throw new IllegalArgumentException(
          "maxClockDrift is " + values.maxClockDrift + ", must be at least 0 and below 1");
    }
  }

  /** Returns a builder with the default settings. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns a builder with these settings. */
  public Builder toBuilder() {
    return values.copy();
  }

  /** Returns the shortest time without a leader before a server starts an election. */
  public Duration electionTimeout() {
    return values.electionTimeout;
  }

  /** Returns the longest time between two messages of the leader to a follower. */
  public Duration heartbeatInterval() {
    return values.heartbeatInterval;
  }

  /** Returns the timeout of proposals and reads that have none of their own. */
  public Duration requestTimeout() {
    return values.requestTimeout;
  }

  /** Returns whether a command is retried on the next leader if the last one has lost it. */
  public boolean retries() {
    return values.retries;
  }

  /** Returns the largest number of bytes of requests that wait for their outcome. */
  public long maxPendingBytes() {
    return values.maxPendingBytes;
  }

  /** Returns the largest number of bytes of entries in one message to a follower. */
  public long maxBatchBytes() {
    return values.maxBatchBytes;
  }

  /** Returns the largest number of bytes of entries in flight to one follower. */
  public long maxInflightBytes() {
    return values.maxInflightBytes;
  }

  /** Returns the number of bytes of the newest entries that are kept in memory. */
  public long cacheBytes() {
    return values.cacheBytes;
  }

  /** Returns the size of the largest encoded command that a server accepts from its callers. */
  public int maxCommandBytes() {
    return values.maxCommandBytes;
  }

  /** Returns the time after which a leader steps down if its disk does not complete a write. */
  public Duration maxWriteStall() {
    return values.maxWriteStall;
  }

  /**
   * Returns the time after which a leader transfers its leadership if its state machine makes no
   * progress.
   */
  public Duration maxApplyStall() {
    return values.maxApplyStall;
  }

  /** Returns the {@linkplain Builder#restartWait wait after a restart}, if it was set. */
  public Optional<Duration> restartWait() {
    return Optional.ofNullable(values.restartWait);
  }

  /** Returns whether a server starts elections by itself. */
  public boolean electionTimers() {
    return values.electionTimers;
  }

  /** Returns whether a server takes part in the leader leases that lease reads need. */
  public boolean leaseReads() {
    return values.leaseReads;
  }

  /** Returns whether a busy leader may send new entries first to a quorum only. */
  public boolean thriftyReplication() {
    return values.thriftyReplication;
  }

  /** Returns whether the version of the commands rises by itself. */
  public boolean automaticVersion() {
    return values.automaticVersion;
  }

  /** Returns the version of the way in which the state machine computes its digests. */
  public int digestVersion() {
    return values.digestVersion;
  }

  /** Returns the member from which a server copies committed entries, or null. */
  public @Nullable NodeId copyFrom() {
    return values.copyFrom;
  }

  /** Returns the largest clock drift between two servers, as a fraction. */
  public double maxClockDrift() {
    return values.maxClockDrift;
  }

  /** Returns the rules for taking, keeping and sending snapshots. */
  public SnapshotPolicy snapshots() {
    return values.snapshots;
  }

  private static void requirePositive(String name, Duration value) {
    requireNonNull(value, name);
    if (value.isZero() || value.isNegative()) {
      throw new IllegalArgumentException(name + " is " + value + ", must be positive");
    }
  }

  private static void requirePositive(String name, long value) {
    if (value < 1) {
      throw new IllegalArgumentException(name + " is " + value + ", must be positive");
    }
  }

  /** Returns all settings, in a form that may change. */
  @Override
  public String toString() {
    return "RaftConfig[electionTimeout=" + values.electionTimeout
        + ", heartbeatInterval=" + values.heartbeatInterval
        + ", requestTimeout=" + values.requestTimeout
        + ", retries=" + values.retries
        + ", maxCommandBytes=" + values.maxCommandBytes
        + ", maxPendingBytes=" + values.maxPendingBytes
        + ", maxBatchBytes=" + values.maxBatchBytes
        + ", maxInflightBytes=" + values.maxInflightBytes
        + ", cacheBytes=" + values.cacheBytes
        + ", maxWriteStall=" + values.maxWriteStall
        + ", maxApplyStall=" + values.maxApplyStall
        + ", restartWait=" + values.restartWait
        + ", electionTimers=" + values.electionTimers
        + ", leaseReads=" + values.leaseReads
        + ", maxClockDrift=" + values.maxClockDrift
        + ", thriftyReplication=" + values.thriftyReplication
        + ", automaticVersion=" + values.automaticVersion
        + ", digestVersion=" + values.digestVersion
        + ", copyFrom=" + values.copyFrom
        + ", snapshots=" + values.snapshots
        + "]";
  }

  /** A builder for a {@link RaftConfig}. Each method explains one setting. */
  public static final class Builder {
    private Duration electionTimeout = Duration.ofSeconds(1);
    private Duration heartbeatInterval = Duration.ofMillis(100);
    private Duration requestTimeout = Duration.ofSeconds(10);
    private boolean retries = true;
    private long maxPendingBytes = 64 << 20;
    private long maxBatchBytes = 1 << 20;
    private long maxInflightBytes = 4 << 20;
    private long cacheBytes = 16 << 20;
    private int maxCommandBytes = 8 << 20;
    private Duration maxWriteStall = Duration.ofSeconds(5);
    private Duration maxApplyStall = Duration.ofSeconds(5);
    private @Nullable Duration restartWait;
    private boolean electionTimers = true;
    private boolean leaseReads = false;
    private boolean thriftyReplication = true;
    private boolean automaticVersion = false;
    private int digestVersion = 1;
    private @Nullable NodeId copyFrom;
    private double maxClockDrift = 0.1;
    private SnapshotPolicy snapshots = SnapshotPolicy.DEFAULT;

    private Builder() {}

    /**
     * Sets the shortest time without a leader before this server starts an election. The first
     * election follows soon after it, and each further one after a random time that is up to twice
     * as long. Default: 1 s.
     *
     * <p>A shorter election timeout makes a failover faster. But the time must be longer than
     * several round trips, and longer than the longest pause of a server, for example for garbage
     * collection.
     *
     * <p>This method also sets {@link #heartbeatInterval} to a tenth of the value.
     */
    public Builder electionTimeout(Duration value) {
      electionTimeout = requireNonNull(value, "electionTimeout");
      heartbeatInterval = value.dividedBy(10);
      return this;
    }

    /**
     * Sets the longest time between two messages of the leader to a follower. It must be shorter
     * than the election timeout. Default: a tenth of the election timeout.
     *
     * <p>Call this method after {@link #electionTimeout}.
     */
    public Builder heartbeatInterval(Duration value) {
      heartbeatInterval = value;
      return this;
    }

    /** Sets the timeout of proposals and reads that have none of their own. Default: 10 s. */
    public Builder requestTimeout(Duration value) {
      requestTimeout = value;
      return this;
    }

    /**
     * Sets whether a command is retried on the next leader if the last one has refused or lost it.
     * Default: true.
     *
     * <p>Without retries, the command fails at that moment, and
     * {@link RaftException#mayHaveApplied} is almost always false. This suits applications that
     * retry commands themselves. A command that no leader has got yet waits in both cases.
     */
    public Builder retries(boolean value) {
      retries = value;
      return this;
    }

    /**
     * Sets the largest number of bytes of proposals and reads that wait for their outcome here.
     * Beyond it, the server applies backpressure: requests fail with an
     * {@link OverloadedException}. Default: 64 MiB.
     *
     * <p>Increase it if many clients send large commands at the same time. Watches get half of it.
     * Each one counts as 256 bytes, and takes about 576 bytes of the heap.
     */
    public Builder maxPendingBytes(long value) {
      maxPendingBytes = value;
      return this;
    }

    /**
     * Sets the largest number of bytes of entries in one message to a follower. A larger entry is
     * sent alone. Default: 1 MiB.
     */
    public Builder maxBatchBytes(long value) {
      maxBatchBytes = value;
      return this;
    }

    /**
     * Sets the largest number of bytes of entries in flight to one follower. One message is always
     * allowed. Default: 4 MiB.
     *
     * <p>Increase it for followers behind a link with high bandwidth and high latency. The
     * transport must be able to hold more than this, because it drops what it cannot hold.
     */
    public Builder maxInflightBytes(long value) {
      maxInflightBytes = value;
      return this;
    }

    /**
     * Sets the number of bytes of the newest entries that are kept in memory. Followers that need
     * older ones wait for the disk of the leader. Default: 16 MiB.
     *
     * <p>A larger cache makes the pauses of the garbage collection longer.
     */
    public Builder cacheBytes(long value) {
      cacheBytes = value;
      return this;
    }

    /**
     * Sets whether this server, as a busy leader, may send new entries at once only to the voters
     * that a quorum needs. The others get them up to 5 ms later, with fewer messages and syncs. The
     * leader times its commits both ways, and keeps the faster one. Default: true.
     *
     * <p>A command is on the disks of a majority before it is acknowledged in either case. But it
     * waits these 5 ms longer when a chosen server stalls, and the other voters seldom win the next
     * election.
     *
     * <p>The delay is a quarter of the heartbeat interval if that is less. The leader never delays
     * a voter in favour of one with a lower priority. It sends to all voters at once in these and
     * some further cases:
     *
     * <ul>
     *   <li>Commits take more than half of the delay, so more than 2.5 ms by default.
     *   <li>A linearizable read arrives.
     *   <li>A member lags by half of {@code cacheBytes}.
     *   <li>{@code electionTimers} is off.
     * </ul>
     *
     * <p>Set false on all voters if one of these further costs matters:
     *
     * <ul>
     *   <li>{@code LOCAL}, {@code after} and {@code atLeast} reads, watches and change feeds on the
     *       other voters see a command up to 5 ms later. Metrics and {@code status} count the
     *       delayed entries as lag.
     *   <li>If the leader fails under load, usually only a chosen voter can win the election,
     *       because the others have shorter logs. A failover after a killed process therefore takes
     *       longer on average. With three voters, thrifty replication does not slow the failover
     *       after a lost machine.
     *   <li>If a majority is lost for good, a survivor may lack 5 ms more of the acknowledged
     *       commands.
     * </ul>
     */
    public Builder thriftyReplication(boolean value) {
      thriftyReplication = value;
      return this;
    }

    /**
     * Sets whether the cluster uses a later version of the commands as soon as all members support
     * it; see {@link StateMachine#version}. Default: false, because afterwards no older release can
     * start. Then an operator calls {@code node.change(c -> c.version(2))}. A witness ignores this
     * setting.
     */
    public Builder automaticVersion(boolean value) {
      automaticVersion = value;
      return this;
    }

    /**
     * Accepts a deliberate change of {@link StateMachine#digest}: raise this number on each server
     * together with the release. The server then ignores the digests that it has stored, and
     * compares its state with other servers again once all members have the same number. So such an
     * upgrade is unchecked. Default: 1.
     */
    public Builder digestVersion(int value) {
      digestVersion = value;
      return this;
    }

    /**
     * Lets this server copy committed entries from another member while it is a learner (follower
     * replication). Use it for learners in another region, so that each entry crosses the WAN link
     * only once. The other member can be a learner that copies too. If it does not answer for an
     * election timeout, the leader sends the entries. The leader also sends snapshots. Default:
     * null, because the leader sends everything.
     */
    public Builder copyFrom(@Nullable NodeId member) {
      copyFrom = member;
      return this;
    }

    /**
     * Sets the size in bytes of the largest encoded command that this server accepts from its
     * callers. Default: 8 MiB.
     *
     * <p>The value must not exceed the limit of the transport. Servers can have different values,
     * because this limit does not apply to the entries that a leader sends.
     */
    public Builder maxCommandBytes(int value) {
      maxCommandBytes = value;
      return this;
    }

    /**
     * Sets the time after which a leader steps down if its disk does not complete a write. Default:
     * 5 s.
     *
     * <p>Without this limit, the heartbeats of the leader would prevent the election of a server
     * with a working disk. Keep it several election timeouts below {@link #requestTimeout}, so that
     * the next leader can answer the waiting requests.
     */
    public Builder maxWriteStall(Duration value) {
      maxWriteStall = value;
      return this;
    }

    /**
     * Sets the time after which a leader transfers its leadership if its state machine makes no
     * progress. A follower refuses commands and reads after this time. Keep it below
     * {@link #requestTimeout}, so that the next leader can answer the waiting requests. Default: 5
     * s.
     *
     * <p>A query, snapshot or digest that takes this long counts if commands or reads wait for it.
     *
     * <p>If no other server has applied more, the command itself hangs. The leader then stays, and
     * its status and its log name the entry. Increase the time if single commands take that long.
     */
    public Builder maxApplyStall(Duration value) {
      maxApplyStall = value;
      return this;
    }

    /**
     * Sets for how long after this server's start an election that needs its vote waits for absent
     * voters. This server may have forgotten acknowledged writes that only they have, because its
     * disk may be an older copy or may have lost its last write. The wait ends as soon as a leader
     * has confirmed this server's log. Default: six election timeouts, and five minutes after a
     * start that has dropped a torn write. A value replaces both defaults.
     *
     * <p>{@link Duration#ZERO} turns the wait off. With {@code ChronoUnit.FOREVER.getDuration()}, a
     * cluster whose servers have all stopped elects no leader until all voters have returned.
     */
    public Builder restartWait(Duration value) {
      restartWait = requireNonNull(value, "restartWait");
      return this;
    }

    /**
     * Sets whether this server starts an election when it hears no leader. Default: true.
     *
     * <p>Set it to false if something outside the cluster chooses the leader, by
     * {@link RaftNode#campaign}. A leader still steps down when it loses its quorum.
     */
    public Builder electionTimers(boolean value) {
      electionTimers = value;
      return this;
    }

    /**
     * Sets whether this server takes part in leader leases, which {@link ReadConsistency#LEASE}
     * needs. Default: false.
     *
     * <p>Lease reads on the leader need no round trip to a quorum, but they rely on clocks; see
     * {@link #maxClockDrift}. A majority of the servers must take part. After a restart, such a
     * server neither votes nor starts an election for an election timeout, because it may have
     * promised that to a leader.
     */
    public Builder leaseReads(boolean value) {
      leaseReads = value;
      return this;
    }

    /**
     * Sets the largest clock drift, which is the difference between the rates of two servers'
     * clocks, as a fraction from 0 to below 1. Default: 0.1, which means 10 %.
     *
     * <p>A leader's lease lasts for {@code (1 - value) / (1 + value)} of the time that its
     * followers have promised, by default about 82 %. This allows for a leader's clock that is slow
     * by the drift while a follower's clock is fast by the drift.
     *
     * <p>Leases use monotonic clocks, so the time of day does not matter. But on many systems,
     * these clocks stop while the machine is suspended or a virtual machine is migrated. For a
     * moment after that, lease reads can be stale. Garbage collection and a stopped process do no
     * harm.
     */
    public Builder maxClockDrift(double value) {
      maxClockDrift = value;
      return this;
    }

    /**
     * Sets when snapshots are taken, and how they are kept and sent. Default:
     * {@link SnapshotPolicy#DEFAULT}.
     */
    public Builder snapshots(SnapshotPolicy value) {
      snapshots = value;
      return this;
    }

    /**
     * Returns the settings.
     *
     * @throws IllegalArgumentException if a value is not allowed, or if two values contradict each
     *     other
     */
    public RaftConfig build() {
      return new RaftConfig(copy());
    }

    private Builder copy() {
      Builder copy = new Builder();
      copy.electionTimeout = electionTimeout;
      copy.heartbeatInterval = heartbeatInterval;
      copy.requestTimeout = requestTimeout;
      copy.retries = retries;
      copy.maxPendingBytes = maxPendingBytes;
      copy.maxBatchBytes = maxBatchBytes;
      copy.maxInflightBytes = maxInflightBytes;
      copy.cacheBytes = cacheBytes;
      copy.maxCommandBytes = maxCommandBytes;
      copy.maxWriteStall = maxWriteStall;
      copy.maxApplyStall = maxApplyStall;
      copy.restartWait = restartWait;
      copy.electionTimers = electionTimers;
      copy.leaseReads = leaseReads;
      copy.thriftyReplication = thriftyReplication;
      copy.automaticVersion = automaticVersion;
      copy.digestVersion = digestVersion;
      copy.copyFrom = copyFrom;
      copy.maxClockDrift = maxClockDrift;
      copy.snapshots = snapshots;
      return copy;
    }
  }
}
