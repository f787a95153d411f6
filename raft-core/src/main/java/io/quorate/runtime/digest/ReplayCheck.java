// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import io.quorate.StateMachine;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.worker.NodeFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Compares the state during the replay of the log with the digests from before the start, and stops
 * the node if they differ. Only the applier uses this class, except for {@link #isPending}.
 *
 * <p>A digest counts only for the same disk id, fork, index and term, and not between a failed
 * command and its outcome.
 *
 * <p>A wrong digest would stop the right release after a rollback. So a restarted server stores its
 * digests only after a majority has agreed with it, and withdraws them when it is marked as
 * diverged. If a wrong release is never marked as diverged, its rollback needs an operator.
 *
 * <p>The digests are in the snapshot store ({@code g0.digests}), without an fsync, ten election
 * timeouts after a change and at {@code close()}, which first takes a last digest if the applier is
 * idle, unless a thread of the library calls it. Losing them loses only the check.
 *
 * <p>{@code digestVersion} is a number and not a switch, because a switch would stay on for the
 * next upgrade.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class ReplayCheck {
  private final StateMachine<?, ?> stateMachine;
  private final CoreHandle coreHandle;
  private final NodeObserver observer;
  private final ArrayDeque<KeyedDigest> expected;
  private final List<ApplierTask> heldBack = new ArrayList<>();

  /** Index of the last entry that the state contained at the start. */
  private final long first;

  /** Index up to which the node replays its log even if it hears from no leader. */
  private final long reachable;

  private final boolean isStateOnDisk;

  /** See {@link StoredDigests#jdk}. */
  private final int jdkBefore;

  /** Indexes of the commands that the log counted as failed at the start. */
  private final long[] failed;

  /** Index of the last digest that was equal, or -1. */
  private long equalAt = -1;

  /** The program's log has the result, or needs none. */
  private boolean isReported;

  private volatile boolean isUnderWay;

  /** The last digest that is still to be compared, or null. */
  private volatile @Nullable KeyedDigest last;

  /** Creates the check of a node that has just started. */
  public ReplayCheck(
      StateMachine<?, ?> stateMachine,
      CoreHandle coreHandle,
      NodeObserver observer,
      InitialState start,
      StoredDigests stored) {
    this.stateMachine = stateMachine;
    this.coreHandle = coreHandle;
    this.observer = observer;
    this.expected = new ArrayDeque<>(stored.digests());
    this.first = start.lastApplied();
    if (DigestScheduler.mayBeAhead(stateMachine) && isDueAt(first)) {
      expected.removeFirst();
    }
    this.reachable = Math.max(first, start.log().hardState().appliedIndex());
    this.jdkBefore = stored.jdk();
    this.isStateOnDisk = start.durableState();
    this.failed = start.log().controlEntries().stream()
        .filter(CommandOutcome::isIn)
        .map(CommandOutcome::of)
        .filter(CommandOutcome::failsCommand)
        .mapToLong(CommandOutcome::index)
        .toArray();
    this.isReported = reachable == 0;
    update();
  }

  /**
   * Returns whether nobody may see the state yet. That ends with the entries that the node replays
   * by itself, because no leader may come.
   */
  public boolean isUnderWay() {
    return isUnderWay;
  }

  /**
   * Returns whether a comparison is still to come, perhaps only after a leader has confirmed the
   * last entries. Meanwhile the node does nothing unasked that prevents a rollback. Safe for use by
   * any thread.
   */
  public boolean isPending() {
    KeyedDigest digest = last;
    return isUnderWay || (digest != null && isComparable(digest));
  }

  private boolean isComparable(KeyedDigest digest) {
    return coreHandle.forkIfComparable(digest.entry()).equals(OptionalLong.of(digest.fork()));
  }

  private void update() {
    last = expected.peekLast();
    isUnderWay = !expected.isEmpty() && expected.getFirst().index() <= reachable;
  }

  /** Keeps a read until {@link #release}. */
  public void holdBack(ApplierTask read) {
    heldBack.add(read);
  }

  /** Returns the reads that need not wait any more. */
  public List<ApplierTask> release() {
    if (isUnderWay || heldBack.isEmpty()) {
      return List.of();
    }
    List<ApplierTask> reads = List.copyOf(heldBack);
    heldBack.clear();
    return reads;
  }

  /** Returns whether the state after this entry must be compared. */
  public boolean isDueAt(long index) {
    KeyedDigest next = expected.peekFirst();
    return next != null && next.index() == index;
  }

  /** Compares the state, which ends with this entry, if that is due. */
  public void compareAt(long index) throws NodeFailure {
    if (!isDueAt(index)) {
      return;
    }
    KeyedDigest before = expected.getFirst();
    long now = DigestScheduler.orNone(stateMachine::digest);
    if (now == before.value()) {
      equalAt = index;
    } else if (now != StateMachine.NO_DIGEST && isComparable(before)) {
      String what = difference(index) + "." + changeOfJdk() + omission(index)
          + " Start the earlier release again"
          + (isStateOnDisk
              ? ", but the state on disk may need a repair first."
              : ": this start has changed no data.")
          + " If digest() has changed on purpose, raise the setting digestVersion. If the code is"
          + " unchanged, digest() may use an identity hash, such as the hashCode() of an enum, an"
          + " array or a record with one of them, and no earlier release helps: hash values such as"
          + " the enum's name() instead, and raise digestVersion. See \"The replay"
          + " differs\" in docs/operate/recovery.md";
      throw new NodeFailure(what, Remedy.REPAIR);
    }
    expected.removeFirst();
    update();
    reportIfDone();
  }

  private String difference(long index) {
    long from = Math.max(equalAt, first) + 1;
    String difference = "the state after entry " + index + " differs from that before the start: ";
    if (from > index) {
      return difference + "this release restores it or computes its digest differently"
          + orSnapshot();
    }
    return difference + "this release applies the entries " + from + " to " + index + " differently"
        + (equalAt < 0 ? ", or its restore() or digest() has changed" + orSnapshot() : "");
  }

  /** Names a change of the JDK as a cause, unless the JDK is known to be the same. */
  private String changeOfJdk() {
    int now = Runtime.version().feature();
    if (jdkBefore == now) {
      return "";
    }
    return (jdkBefore == StoredDigests.UNKNOWN_JDK
            ? " If the server ran on another JDK than " + now + " before, that"
            : " The JDK has changed from " + jdkBefore + " to " + now + ", which")
        + " can be the cause: return to the earlier JDK, and follow \"Change the JDK\" in"
        + " docs/operate/upgrades.md.";
  }

  /** Names the failed commands that the replay has left out since the last equal state. */
  private String omission(long index) {
    long[] omitted = Arrays.stream(failed)
        .filter(command -> command > Math.max(equalAt, first) && command <= index)
        .toArray();
    return omitted.length == 0
        ? ""
        : " The replay has left out the failed command at entry " + omitted[0]
            + (omitted.length == 1 ? "" : " and " + (omitted.length - 1) + " later ones")
            + ". If the earlier release stops too, or the code is unchanged, such a command has"
            + " changed the state before it threw: raise the setting digestVersion on all servers,"
            + " which then start without that change.";
  }

  private String orSnapshot() {
    return first == 0 || isStateOnDisk
        ? ""
        : ", or the snapshot of entry " + first + " lacks a part of the state";
  }

  /** Ends the check, because a snapshot has replaced the state. */
  public void onRestored() {
    if (!expected.isEmpty()) {
      expected.clear();
      update();
      reportIfDone();
    }
  }

  /** Says once how many entries were compared, unless more will be. */
  void reportIfDone() {
    if (!isReported && expected.isEmpty()) {
      isReported = true;
      long end = Math.max(equalAt, first);
      observer.on(new NodeEvent.ReplayCompared(end - first, Math.max(end, reachable) - first));
    }
  }
}
