// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeEvent.ApplyStalled;
import io.quorate.runtime.context.NodeEvent.ConfigurationChanged;
import io.quorate.runtime.context.NodeEvent.DiskLost;
import io.quorate.runtime.context.NodeEvent.Failed;
import io.quorate.runtime.context.NodeEvent.Removed;
import io.quorate.runtime.context.NodeEvent.RoleChanged;
import io.quorate.runtime.context.NodeEvent.SnapshotTaken;
import io.quorate.runtime.context.NodeEvent.StateDiffers;
import io.quorate.runtime.context.NodeEvent.SteppedDown;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.worker.RedirectableLogger;

/** Writes one line to the log for each event of a node. */
final class EventLog implements NodeObserver {
  private static final RedirectableLogger LOG = RedirectableLogger.of(EventLog.class);

  private final String self;

  /** Creates a log for a node with this name. */
  EventLog(String self) {
    this.self = self;
  }

  @Override
  public void on(NodeEvent event) {
    if (event instanceof RoleChanged changed) {
      LOG.info(
          "{} is {} in term {}, leader: {}",
          self,
          changed.role(),
          changed.term(),
          changed.leader() == null ? "unknown" : changed.leader());
    } else if (event instanceof SteppedDown stepped) {
      LOG.warn("{} no longer leads term {}: {}", self, stepped.term(), stepped.reason());
    } else if (event instanceof ConfigurationChanged changed) {
      LOG.info("{}: the configuration is now {}", self, changed.configuration());
    } else if (event instanceof SnapshotTaken taken) {
      LOG.info(
          "{}: took a snapshot of {}, {} bytes",
          self,
          taken.snapshot().lastIncluded(),
          taken.bytes());
    } else if (event instanceof ApplyStalled stalled) {
      LOG.warn(
          "{}: the state machine makes no progress at entry {}: {}",
          self,
          stalled.index(),
          stalled.successor() == null
              ? "no other server is known to have applied it"
              : "transferring leadership to " + stalled.successor());
    } else if (event instanceof Removed) {
      LOG.warn("{} has been removed from the cluster: close this node", self);
    } else if (event instanceof DiskLost lost) {
      LOG.warn(
          "{}: {} has lost its disk and does not count. If it was not started with seeds, remove it"
              + " and add it again",
          self,
          lost.member());
    } else if (event instanceof StateDiffers differs) {
      LOG.error(
          "{}: the state of {} differs since {}: they were applied in different ways",
          self,
          differs.follower(),
          differs.difference());
    } else if (event instanceof Failed failed) {
      LOG.error("{} has stopped: {}", self, failed.reason());
    } else {
      throw new IllegalStateException("unhandled event: " + event);
    }
  }
}
