// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.Announce;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.Workers;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Tells the leader the address, the attributes and the version of this server, until the
 * configuration contains them.
 */
public final class MemberInfoAnnouncer {
  private static final long REPEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final CoreHandle coreHandle;
  private final Workers workers;
  private final MessageSender sender;
  private final Announcement full;
  private final BooleanSupplier isUnproven;
  private long dueAt = Long.MAX_VALUE;

  /**
   * Creates the announcer of a node.
   *
   * @param isUnproven whether this release may still turn out to rewrite the history. Meanwhile it
   *     announces no later version, because the cluster could raise it and so prevent a rollback.
   */
  public MemberInfoAnnouncer(NodeContext node, Announcement full, BooleanSupplier isUnproven) {
    this.coreHandle = node.core();
    this.workers = node.workers();
    this.sender = node.sender();
    this.full = full;
    this.isUnproven = isUnproven;
  }

  /** Notes that there is another leader or another configuration. */
  public void onChange() {
    dueAt = workers.nanoTime();
  }

  /** Returns the time at which {@link #beforeFlush} has work, or Long.MAX_VALUE. */
  public long deadline() {
    return dueAt;
  }

  /**
   * Sends the announcement if it is due.
   *
   * @param core receives the announcement if this server leads
   */
  public void beforeFlush(long now, Consumer<Input> core) {
    if (now - dueAt < 0) {
      return;
    }
    dueAt = Long.MAX_VALUE;
    CoreStatus status = coreHandle.status();
    NodeId self = status.self();
    NodeId leader = status.leader();
    ClusterConfiguration configuration = status.configuration();
    Announcement own = full;
    int earlier = Math.max(1, configuration.member(self).version());
    if (full.version() > earlier && isUnproven.getAsBoolean()) {
      own = new Announcement(full.address(), full.attributes(), earlier);
      dueAt = now + REPEAT_NANOS;
    }
    // A new server does not know the configuration of its leader yet.
    boolean isKnown =
        configuration.isMember(self) && configuration.with(self, own).equals(configuration);
    if (leader == null || isKnown) {
      return;
    }
    dueAt = now + REPEAT_NANOS;
    if (leader.equals(self)) {
      core.accept(new Input.Announced(self, own));
    } else {
      sender.send(List.of(new AdminRequest(
          status.log(), self, leader, status.term(), 0, false, new Announce(own))));
    }
  }
}
