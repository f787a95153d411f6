// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which a server takes, keeps and sends snapshots of its state machine.
 *
 * <pre>{@code
 * SnapshotPolicy policy = SnapshotPolicy.builder().everyEntries(10_000).adaptive(true).build();
 * }</pre>
 *
 * <p>A server takes a snapshot as soon as one of the three limits is reached: entries, bytes or
 * time since the last snapshot. If you set none of them, the policy is {@linkplain Builder#adaptive
 * adaptive}. {@link RaftNode#snapshot} takes one at any time. After a snapshot, the server compacts
 * its log. {@link Builder} explains each setting.
 *
 * <p>The groups of a {@link RaftServer} stagger their snapshots. Each group except group 0 lowers
 * the three limits by a fixed share of less than a quarter, which depends on its group id.
 */
public final class SnapshotPolicy {
  /**
   * The defaults: a snapshot after about 100,000 entries or 256 MiB, or later if the state is
   * large.
   */
  public static final SnapshotPolicy DEFAULT = builder().build();

  /**
   * No periodic snapshots: the log grows until you call {@link RaftNode#snapshot}. To keep the
   * whole log of a {@link DurableStateMachine}, also see {@link Builder#joinBySnapshot}.
   */
  public static final SnapshotPolicy ON_DEMAND =
      builder().everyEntries(0).everyBytes(0).build();

  private final Builder values;

  private SnapshotPolicy(Builder values) {
    this.values = values;
    if (values.everyEntries < 0
        || values.everyBytes < 0
        || values.every.isNegative()
        || values.trailingEntries < 0
        || values.maxBytesPerSecond < 0) {
      throw new IllegalArgumentException("a limit for snapshots is negative");
    }
    if (values.keep < 1) {
      throw new IllegalArgumentException("keep is " + values.keep
          + ", must be at least 1: the log continues where a snapshot ends");
    }
    if (values.chunkBytes < 1 || values.chunkBytes > 8 << 20) {
      throw new IllegalArgumentException(
          "chunkBytes is " + values.chunkBytes + ", must be 1 to 8 MiB");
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

  /** Returns the number of entries after which a snapshot is taken, 0 for no limit. */
  public long everyEntries() {
    return values.everyEntries;
  }

  /** Returns the number of bytes of entries after which a snapshot is taken, 0 for no limit. */
  public long everyBytes() {
    return values.everyBytes;
  }

  /** Returns the time after which a snapshot is taken, zero for no limit. */
  public Duration every() {
    return values.every;
  }

  /**
   * Returns whether servers {@linkplain Builder#adaptive adapt} the limits of entries and bytes.
   */
  public boolean isAdaptive() {
    boolean isWanted = values.adaptive == null ? !values.isLimitSet : values.adaptive;
    return isWanted && values.designated.isEmpty();
  }

  /** Returns the number of entries that stay in the log although a snapshot contains them. */
  public long trailingEntries() {
    return values.trailingEntries;
  }

  /** Returns the number of snapshots that are kept. */
  public int keep() {
    return values.keep;
  }

  /** Returns the number of bytes of a snapshot in one message. */
  public int chunkBytes() {
    return values.chunkBytes;
  }

  /**
   * Returns the rate limit for a snapshot transfer to one follower in bytes per second, 0 for no
   * limit.
   */
  public long maxBytesPerSecond() {
    return values.maxBytesPerSecond;
  }

  /** Returns the servers that take the snapshots for all, the first one first. */
  public List<NodeId> designated() {
    return values.designated;
  }

  /** Returns the choice of {@link Builder#joinBySnapshot}, or nothing if the default applies. */
  public Optional<Boolean> joinBySnapshot() {
    return Optional.ofNullable(values.joinBySnapshot);
  }

  /**
   * Returns the largest number of bytes of entries before a snapshot that stay in the log: a tenth
   * of {@link #everyBytes}, or of its default if that has no limit.
   */
  public long trailingBytes() {
    return (values.everyBytes == 0 ? DEFAULT.everyBytes() : values.everyBytes) / 10;
  }

  /** Returns all settings, in a form that may change. */
  @Override
  public String toString() {
    return "SnapshotPolicy[everyEntries=" + values.everyEntries
        + ", everyBytes=" + values.everyBytes
        + ", every=" + values.every
        + ", adaptive=" + isAdaptive()
        + ", trailingEntries=" + values.trailingEntries
        + ", keep=" + values.keep
        + ", chunkBytes=" + values.chunkBytes
        + ", maxBytesPerSecond=" + values.maxBytesPerSecond
        + ", designated=" + values.designated
        + ", joinBySnapshot=" + joinBySnapshot().map(String::valueOf).orElse("default")
        + "]";
  }

  /** A builder for a {@link SnapshotPolicy}. Each method explains one setting. */
  public static final class Builder {
    private long everyEntries = 100_000;
    private long everyBytes = 256 << 20;
    private Duration every = Duration.ZERO;
    private long trailingEntries = 10_000;
    private int keep = 2;
    private int chunkBytes = 1 << 20;
    private long maxBytesPerSecond = 0;
    private List<NodeId> designated = List.of();
    private boolean isLimitSet;
    private @Nullable Boolean adaptive;
    private @Nullable Boolean joinBySnapshot;

    private Builder() {}

    /**
     * Sets the number of entries after which the next snapshot is taken, 0 for no limit. Default:
     * 100,000.
     */
    public Builder everyEntries(long value) {
      everyEntries = value;
      isLimitSet = true;
      return this;
    }

    /**
     * Sets the number of bytes of entries after which the next snapshot is taken, 0 for no limit.
     * Default: 256 MiB.
     */
    public Builder everyBytes(long value) {
      everyBytes = value;
      isLimitSet = true;
      return this;
    }

    /**
     * Sets the time after which the next snapshot is taken if anything was applied, zero for no
     * limit. Default: no limit.
     */
    public Builder every(Duration value) {
      every = value;
      isLimitSet = true;
      return this;
    }

    /**
     * Sets whether servers adapt the limits of entries and bytes. Default: true unless you set
     * {@link #everyEntries}, {@link #everyBytes} or {@link #every}. It has no effect with
     * {@link #designated} servers.
     *
     * <p>A server then also waits until the log has grown by about the size of the last snapshot,
     * but for at most ten times the limits, and only while the disk has ample space. The servers of
     * a group take turns, for which a snapshot may come earlier or later by up to half of the
     * interval. With a {@link DurableStateMachine}, a server also waits within those bounds while
     * an absent member needs the log.
     */
    public Builder adaptive(boolean value) {
      adaptive = value;
      return this;
    }

    /**
     * Sets the number of entries before a snapshot that log compaction keeps. With them, followers
     * that lag a little need no snapshot. Default: 10,000.
     *
     * <p>Fewer entries stay if they are larger than {@link SnapshotPolicy#trailingBytes}, and none
     * stay on a full disk.
     *
     * <p>While a follower receives a snapshot, the leader keeps all newer entries in its log. These
     * entries take disk space, so the leader stops keeping them for that follower if:
     *
     * <ul>
     *   <li>the follower has received nothing for ten election timeouts;
     *   <li>after the snapshot has arrived, the follower has come no closer to the leader for ten
     *       election timeouts, and for two log compactions in a row;
     *   <li>the log has grown by more than both four times the snapshot's size and four times
     *       {@code everyBytes} during the transfer;
     *   <li>the leader's disk is full.
     * </ul>
     */
    public Builder trailingEntries(long value) {
      trailingEntries = value;
      return this;
    }

    /**
     * Sets the number of snapshots that are kept, at least 1. A server starts with the newest one;
     * the others are spare copies. Default: 2.
     */
    public Builder keep(int value) {
      keep = value;
      return this;
    }

    /** Sets the number of bytes of a snapshot in one message, up to 8 MiB. Default: 1 MiB. */
    public Builder chunkBytes(int value) {
      chunkBytes = value;
      return this;
    }

    /**
     * Sets the rate limit for a snapshot transfer to one follower in bytes per second, 0 for no
     * limit. Default: no limit.
     *
     * <p>Set a limit if commands become slow while a new server receives a large snapshot.
     */
    public Builder maxBytesPerSecond(long value) {
      maxBytesPerSecond = value;
      return this;
    }

    /**
     * Sets the servers that take the snapshots for all members and send them to the others. The
     * first one takes them. Each later one replaces those before it while they take none. Default:
     * no servers, which means that each server takes its own snapshots.
     *
     * <p>Use this if your state machine has to pause for a snapshot, so that only one server
     * pauses. Begin with a server that does not lead. If none of these servers takes snapshots, the
     * others take their own.
     */
    public Builder designated(List<NodeId> servers) {
      designated = List.copyOf(servers);
      return this;
    }

    /**
     * Sets whether a new member begins with the leader's snapshot although the leader still has the
     * whole log. The member then runs no older command, but its {@linkplain RaftNode#changes change
     * feed} begins after the snapshot. Default: true, unless the policy keeps the whole log. The
     * leader's setting decides, so use the same on all servers.
     *
     * <p>A leader without a snapshot sends the log, but takes a snapshot of a
     * {@link DurableStateMachine}, which may have rows that no command has written. <b>For a
     * database, choose false only if every row comes from a command</b>, because the member would
     * silently lack all others. Its default is always true, and if the policy keeps the whole log,
     * a node warns at its start until you set either value.
     */
    public Builder joinBySnapshot(boolean value) {
      joinBySnapshot = value;
      return this;
    }

    /**
     * Returns the policy.
     *
     * @throws IllegalArgumentException if a value is not allowed
     */
    public SnapshotPolicy build() {
      return new SnapshotPolicy(copy());
    }

    private Builder copy() {
      Builder copy = new Builder();
      copy.everyEntries = everyEntries;
      copy.everyBytes = everyBytes;
      copy.every = every;
      copy.trailingEntries = trailingEntries;
      copy.isLimitSet = isLimitSet;
      copy.adaptive = adaptive;
      copy.joinBySnapshot = joinBySnapshot;
      copy.keep = keep;
      copy.chunkBytes = chunkBytes;
      copy.maxBytesPerSecond = maxBytesPerSecond;
      copy.designated = designated;
      return copy;
    }
  }
}
