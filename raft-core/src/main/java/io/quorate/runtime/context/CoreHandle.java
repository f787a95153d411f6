// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.Indexed;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.ChangeProgress;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.core.api.HealthFacts;
import io.quorate.core.api.Input;
import io.quorate.core.api.StopReason;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterView;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.ForkPoint;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Access to the core of one node from any thread. Inputs go through the queue of the loop, and
 * questions take the lock of the core.
 */
public final class CoreHandle {
  private static final SafeLogger LOG = SafeLogger.limited(CoreHandle.class);

  private final GroupId id;
  private final RaftCore core;
  private final Workers.Worker<LoopTask> loop;
  private final DeferredInputs diskReports;
  private final DeferredInputs applyReports;
  private final History history;
  private volatile int version;

  public CoreHandle(GroupId id, RaftCore core, Workers.Worker<LoopTask> loop) {
    this.id = id;
    this.core = core;
    this.loop = loop;
    this.version = core.versionAt(core.lastIndex());
    this.history = new History(id, core);
    this.diskReports = new DeferredInputs(loop);
    this.applyReports = new DeferredInputs(loop);
  }

  public GroupId id() {
    return id;
  }

  public History history() {
    return history;
  }

  /** Returns the latest version of the commands that this server knows, without a lock. */
  public int version() {
    return version;
  }

  /** Notes the newest configuration. Only the loop calls this. */
  public void onConfiguration(ClusterConfiguration configuration) {
    version = configuration.version();
  }

  /** Queues an input for the core. The loop takes it with its next batch. */
  public void tell(Input input) {
    loop.post(new LoopTask.Step(input));
  }

  /** Queues an input that the loop takes with its next batch, or at this time at the latest. */
  public void tellLazily(Input input, long latest) {
    loop.postLazily(new LoopTask.Step(input), latest);
  }

  /** Returns the way on which {@link Input.Persisted} can wait in a coalescing group. */
  public DeferredInputs diskReports() {
    return diskReports;
  }

  /** Returns the way on which {@link Input.Applied} can wait in a coalescing group. */
  public DeferredInputs applyReports() {
    return applyReports;
  }

  /** Queues another task for the loop. Returns false if the loop has been closed. */
  public boolean post(LoopTask task) {
    return loop.post(task);
  }

  /** Stops this group because one of its workers has failed. */
  public void stop(Throwable failure) {
    CoreStatus status = status();
    StopReason reason = NodeFailure.reasonOf(failure);
    if (status.stopReason() == null) {
      Failures.log(LOG, status.self() + ": " + reason.text(), failure);
    }
    tell(new Input.Failed(reason));
  }

  /** Returns the state of the core. May wait until the loop has finished its current batch. */
  public CoreStatus status() {
    synchronized (core) {
      return core.status();
    }
  }

  /** Returns the newest configuration that is known to be committed, with its index. */
  public Indexed<ClusterConfiguration> committedConfiguration() {
    synchronized (core) {
      long index = core.committedConfigurationIndex(Long.MAX_VALUE);
      return new Indexed<>(core.configurationAt(index), index);
    }
  }

  /** Returns what an operator must do because this server has stopped. */
  public Remedy remedy() {
    synchronized (core) {
      return core.remedy();
    }
  }

  /** Returns further facts about this server, for its health. */
  public HealthFacts healthFacts() {
    synchronized (core) {
      return core.healthFacts();
    }
  }

  /** Returns the latest time of all entries, in milliseconds since 1970. */
  public long entryTime() {
    synchronized (core) {
      return core.entryTime();
    }
  }

  /** Returns whose state counts as wrong, as far as this server knows. */
  public DigestVerdicts verdicts() {
    synchronized (core) {
      return core.verdicts();
    }
  }

  /** Returns the backlog of the state machine, or null if a request would not wait too long. */
  public @Nullable Backlog backlog() {
    synchronized (core) {
      return core.backlog();
    }
  }

  /** Returns whether the cluster has removed this server. */
  public boolean isRemoved() {
    synchronized (core) {
      return core.isRemoved();
    }
  }

  /** Returns why this server belongs to no cluster, or null if it does or may do so soon. */
  public @Nullable String whyNoMember() {
    synchronized (core) {
      return core.whyNoMember();
    }
  }

  /** Returns why this server must not leave its log for a forced configuration now, or null. */
  public @Nullable String whyNotLeave() {
    synchronized (core) {
      return core.whyNotLeave();
    }
  }

  /** Returns the place in the log where an operator can force a configuration. */
  public ForkPoint forkPoint() {
    synchronized (core) {
      return core.forkPoint();
    }
  }

  /** Returns what this server knows about its cluster. */
  public ClusterView view() {
    synchronized (core) {
      return core.view();
    }
  }

  /** Returns the metadata of a snapshot at this index, or null if the log does not contain it. */
  public @Nullable SnapshotMetadata snapshotAt(long index) {
    synchronized (core) {
      return core.snapshotAt(index);
    }
  }

  /** Returns the index below which this server no longer needs any snapshot. */
  public long neededSnapshot() {
    CoreStatus status = status();
    // Until the log after the newest snapshot is on disk, a restart would need an older snapshot.
    // The state machine may need an older one until it has reached the newest one.
    long newest = status.snapshot().index();
    return newest <= Math.min(status.durableIndex(), status.lastApplied()) ? newest : 0;
  }

  /** Returns whether the log contains this entry and the entry is known to be committed. */
  public boolean hasCommitted(EntryId entry) {
    synchronized (core) {
      return entry.index() <= core.status().commitIndex()
          && core.termAt(entry.index()) == entry.term();
    }
  }

  /**
   * Returns the number of the log's fork, if the log contains this entry and every state that ends
   * with it must be the same.
   */
  public OptionalLong forkIfComparable(EntryId entry) {
    synchronized (core) {
      return core.termAt(entry.index()) == entry.term() && core.isComparable(entry.index())
          ? OptionalLong.of(core.status().log().fork().number())
          : OptionalLong.empty();
    }
  }

  /** See {@link RaftCore#changeProgress}. */
  public @Nullable ChangeProgress changeProgress() {
    synchronized (core) {
      return core.changeProgress();
    }
  }
}
