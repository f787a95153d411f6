// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import io.quorate.DurableStateMachine;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.InitialState;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.StateRefCount;
import io.quorate.runtime.feature.Feature;
import io.quorate.runtime.feature.MemberFeatures;
import io.quorate.runtime.worker.NodeFailure;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a snapshot that only compacts the log can be <i>light</i>: it has the sessions,
 * and the database of a {@link DurableStateMachine} keeps the state.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class LightSnapshots {
  /** Time in which a member of today's release tells its features, after a start or a change. */
  private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Pause after {@link Choice#LATER}. */
  public static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The kind of the next snapshot. */
  public enum Choice {
    LIGHT,
    COPY,
    /** A member may be about to tell its features. */
    LATER
  }

  private final NodeContext node;
  private final DurableStateMachine<?, ?> stateMachine;
  private final MemberFeatures memberFeatures;
  private final StateRefCount refCount;

  /** Members for which this server took a light snapshot before its start. */
  private final Set<NodeId> knownBefore;

  /** Time since which a member has seemed to be of an older release, or Long.MAX_VALUE. */
  private long doubtSince = Long.MAX_VALUE;

  /** This server has last chosen a light snapshot, or has started from one. */
  private boolean wasLight;

  public LightSnapshots(
      NodeContext node,
      DurableStateMachine<?, ?> stateMachine,
      MemberFeatures memberFeatures,
      StateRefCount refCount,
      InitialState start) {
    SnapshotMetadata last = start.snapshot();
    this.knownBefore = last != null && start.isSnapshotLight()
        ? Set.copyOf(last.configuration().members())
        : Set.of();
    this.wasLight = start.isSnapshotLight();
    this.node = node;
    this.stateMachine = stateMachine;
    this.memberFeatures = memberFeatures;
    this.refCount = refCount;
  }

  /** Chooses the kind of a snapshot that is due. Only the applier calls this method. */
  public Choice choose(long now) {
    CoreStatus status = node.core().status();
    Choice choice = Choice.COPY;
    if (!needsCopies(status)) {
      boolean hasDoubt = hasDoubt(status, now);
      doubtSince = hasDoubt ? Math.min(doubtSince, now) : Long.MAX_VALUE;
      choice = !hasDoubt ? Choice.LIGHT : now - doubtSince < DOUBT_NANOS ? Choice.LATER : choice;
    }
    wasLight = choice == Choice.LATER ? wasLight : choice == Choice.LIGHT;
    return choice;
  }

  /**
   * Chooses whether a capture for a follower or a backup may be stored as a light snapshot. A new
   * member needs the state before it has told its features. Its release does not matter if the last
   * snapshot is light already. Only the applier calls this method.
   */
  public boolean chooseToKeep() {
    CoreStatus status = node.core().status();
    wasLight =
        !needsCopies(status) && (wasLight || !hasDoubt(status, node.workers().nanoTime()));
    return wasLight;
  }

  /** Returns whether a member has told its features, but does not answer now. */
  public boolean isAbsent(NodeId member) {
    return memberFeatures.hasLastSupported(member, Feature.LIGHT_SNAPSHOTS, false)
        && !memberFeatures.supports(member, Feature.LIGHT_SNAPSHOTS);
  }

  private boolean needsCopies(CoreStatus status) {
    return status.configuration().members().stream()
            .anyMatch(member -> status.configuration().member(member).isWitness())
        || !node.config().snapshots().designated().isEmpty()
        || !memberFeatures.supports(node.self(), Feature.LIGHT_SNAPSHOTS);
  }

  private boolean hasDoubt(CoreStatus status, long now) {
    return status.configuration().members().stream()
        .anyMatch(member -> mayBeOlder(member, status, now));
  }

  /**
   * Returns whether a member may run an older release, which never tells its features. A member
   * that is down keeps its last ones. Otherwise each outage would cost many copies of the state.
   */
  private boolean mayBeOlder(NodeId member, CoreStatus status, long now) {
    if (memberFeatures.supports(member, Feature.LIGHT_SNAPSHOTS)) {
      return false;
    }
    boolean isRunning = member.equals(status.leader())
        || status.progress().stream()
            .anyMatch(follower -> follower.id().equals(member)
                && now - follower.heardAt() < node.config().electionTimeout().toNanos());
    return isRunning
        || !memberFeatures.hasLastSupported(
            member, Feature.LIGHT_SNAPSHOTS, knownBefore.contains(member));
  }

  /**
   * Makes the state durable, on the thread that writes snapshots. Returns false if the state is
   * being replaced or closed. A failure stops the node, because a later sync could succeed although
   * data are lost.
   */
  public boolean sync() {
    if (!refCount.enter()) {
      return false;
    }
    try {
      stateMachine.sync();
      return true;
    } catch (Throwable e) {
      node.core().stop(new NodeFailure("the state machine failed to sync its state", e));
      return false;
    } finally {
      Thread.interrupted(); // The snapshot could not be written on an interrupted thread.
      refCount.leave();
    }
  }
}
