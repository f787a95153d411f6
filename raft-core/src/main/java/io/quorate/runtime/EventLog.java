// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.api.InitialState;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeEvent.ApplyStalled;
import io.quorate.runtime.context.NodeEvent.ConfigurationChanged;
import io.quorate.runtime.context.NodeEvent.ConfigurationCommitted;
import io.quorate.runtime.context.NodeEvent.DiskLost;
import io.quorate.runtime.context.NodeEvent.Failed;
import io.quorate.runtime.context.NodeEvent.Removed;
import io.quorate.runtime.context.NodeEvent.ReplayCompared;
import io.quorate.runtime.context.NodeEvent.RoleChanged;
import io.quorate.runtime.context.NodeEvent.SnapshotTaken;
import io.quorate.runtime.context.NodeEvent.StateDiffers;
import io.quorate.runtime.context.NodeEvent.SteppedDown;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.function.BiConsumer;

/**
 * Writes one line to the log for each event of a node, unless {@link GroupEventAggregator} merges
 * it.
 */
final class EventLog implements NodeObserver {
  private static final SafeLogger LOG = SafeLogger.limited(EventLog.class);

  private final String self;
  private final GroupId group;
  private final GroupEventAggregator server;

  /** Creates a log for a node with this name. */
  EventLog(String self, GroupId group, GroupEventAggregator server) {
    this.self = self;
    this.group = group;
    this.server = server;
  }

  /** Tells what the node has found on its disk. */
  void onStart(InitialState start, boolean isWitness) {
    long last = start.log().lastIndex();
    long applied = start.lastApplied();
    String event;
    if (last == 0) {
      event = "starts with an empty log";
    } else if (isWitness) {
      event = "starts with a log up to entry " + last;
    } else {
      String source = start.durableState() ? "has a stored state" : "restored the snapshot";
      event = (applied == 0 ? "starts without a snapshot" : source + " up to entry " + applied)
          + (applied == last
              ? ", and has nothing to replay"
              : ", and replays the entries " + (applied + 1) + " to " + last
                  + " as far as they are committed");
    }
    if (isNews(LOG::info, Failures.withoutNumbers(event))) {
      LOG.info("{}: {}", self, event);
    }
  }

  @Override
  public void on(NodeEvent event) {
    if (event instanceof RoleChanged changed) {
      Object leader = changed.leader() == null ? "unknown" : changed.leader();
      if (isNews(LOG::info, "became " + changed.role() + ", leader: " + leader)) {
        LOG.info("{} is {} in term {}, leader: {}", self, changed.role(), changed.term(), leader);
      }
    } else if (event instanceof SteppedDown stepped) {
      if (isNews(LOG::warn, "stepped down: " + Failures.withoutNumbers(stepped.reason()))) {
        LOG.warn("{} no longer leads term {}: {}", self, stepped.term(), stepped.reason());
      }
    } else if (event instanceof ConfigurationChanged changed) {
      if (isNews(LOG::info, "the configuration is now " + changed.configuration())) {
        LOG.info("{}: the configuration is now {}", self, changed.configuration());
      }
    } else if (event instanceof ConfigurationCommitted committed) {
      LOG.debug("{}: the configuration of entry {} is committed", self, committed.index());
    } else if (event instanceof SnapshotTaken taken) {
      if (isNews(LOG::info, "took a snapshot")) {
        EntryId last = taken.snapshot().lastIncluded();
        LOG.info(
            "{}: took a snapshot up to entry {} of term {}, {} bytes",
            self,
            last.index(),
            last.term(),
            taken.bytes());
      }
    } else if (event instanceof ApplyStalled stalled) {
      onStalled(stalled);
    } else if (event instanceof Removed) {
      if (isNews(LOG::warn, "removed from the cluster")) {
        LOG.warn("{} has been removed from the cluster: close this node", self);
      }
    } else if (event instanceof DiskLost lost) {
      onDiskLost(lost);
    } else if (event instanceof StateDiffers differs) {
      onStateDiffers(differs);
    } else if (event instanceof ReplayCompared compared) {
      onReplayCompared(compared);
    } else if (event instanceof Failed failed) {
      String stop = "stopped: " + Failures.withoutNumbers(failed.reason());
      if (server.isNewError(group, stop, summary -> LOG.error("{}", summary))) {
        LOG.error("{} has stopped: {}", self, failed.reason());
      }
    } else {
      throw new IllegalStateException("unhandled event: " + event);
    }
  }

  private void onReplayCompared(ReplayCompared compared) {
    String event = compared.equal() == 0
        ? "no replayed entry could be checked"
        : "replayed entries give the same state as before";
    if (isNews(LOG::info, event)) {
      LOG.info(
          "{}: checked {} of {} replayed entries against the digests from before the start",
          self,
          compared.equal(),
          compared.replayed());
    }
  }

  private void onStalled(ApplyStalled stalled) {
    if (isNews(LOG::warn, "the state machine makes no progress")) {
      LOG.warn(
          "{}: the state machine makes no progress at entry {}: {}",
          self,
          stalled.index(),
          stalled.successor() == null
              ? "no other server is known to have applied it"
              : "transferring leadership to " + stalled.successor());
    }
  }

  private void onDiskLost(DiskLost lost) {
    if (isNews(LOG::warn, lost.member() + " has lost its disk")) {
      LOG.warn(
          "{}: {} has lost its disk and does not count. The finding disk-lost says whether it gets"
              + " its vote back by itself",
          self,
          lost.member());
    }
  }

  /** Is never merged, because each group has its own range of entries. */
  private void onStateDiffers(StateDiffers differs) {
    LOG.error(
        "{}: the state of {} differs since {}: they were applied in different ways",
        self,
        differs.follower(),
        differs.difference());
  }

  private boolean isNews(BiConsumer<String, Object> level, String event) {
    return server.isNews(group, event, summary -> level.accept("{}", summary));
  }
}
