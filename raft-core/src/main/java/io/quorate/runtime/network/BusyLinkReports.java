// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.network;

import io.quorate.RaftConfig;
import io.quorate.core.api.Input;
import io.quorate.model.NodeId;
import io.quorate.runtime.network.ServerContacts.Contact;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the transport's reports of busy links to all groups of a server, because the groups share
 * the links. Safe for use by any thread.
 */
public final class BusyLinkReports {
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final BusyLinks links;
  private final ServerContacts contacts;
  private final Workers workers;
  private final Consumer<Input> groups;

  /** Least time between two reports about a link. Each report wakes all groups. */
  private final long pause;

  /** Time after a server's heartbeat at which its next one is late. */
  private final long lateAfter;

  /**
   * Creates an object for one server.
   *
   * @param shared settings of a server for many groups, or null if the server is for one node
   */
  public BusyLinkReports(
      BusyLinks links,
      ServerContacts contacts,
      Workers workers,
      @Nullable RaftConfig shared,
      Consumer<Input> groups) {
    this.links = links;
    this.contacts = contacts;
    this.workers = workers;
    this.groups = groups;
    this.pause = shared == null
        ? 0
        : Math.min(MAX_PAUSE_NANOS, Durations.nanos(shared.electionTimeout()) / 5);
    this.lateAfter = shared == null ? 0 : Durations.nanos(shared.heartbeatInterval()) / 2 * 3;
  }

  public void onArriving(NodeId from) {
    if (links.noteArriving(from, pause) && !passesHeartbeats(from)) {
      groups.accept(new Input.BytesArriving(from));
    }
  }

  public void onDelivered(NodeId to) {
    if (links.noteDelivered(to, pause)) {
      groups.accept(new Input.BytesDelivered(to));
    }
  }

  /**
   * Returns whether the heartbeats of a server arrive in time, although its link is busy. A group
   * that hears nothing has then really lost its leader.
   */
  private boolean passesHeartbeats(NodeId from) {
    Contact contact = contacts.of(from);
    return contact != null && workers.nanoTime() - contact.heardAt() < lateAfter;
  }
}
