// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.client.RelayedStatus;
import io.quorate.core.api.Input;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.Message;
import io.quorate.message.SeedReport;
import io.quorate.message.ServerHeartbeat;
import io.quorate.message.extension.BacklogMessage;
import io.quorate.message.extension.PatienceMessage;
import io.quorate.message.extension.ReadQuestion;
import io.quorate.message.extension.StateCheck;
import io.quorate.message.extension.WaitMessage;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.multigroup.CoalescedHeartbeat;
import io.quorate.runtime.multigroup.GroupDataExchange;
import io.quorate.runtime.multigroup.WaitingGroups;
import io.quorate.runtime.network.BusyLinkReports;
import io.quorate.runtime.remote.ClientRequestRouter;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.ClientRole;
import io.quorate.spi.Transport;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The receiver of a server's transport. It passes each message to the node of its group, or to the
 * worker that serves all groups. It runs on the threads of the transport.
 */
final class MessageRouter implements Transport.Receiver {
  private final NodeId self;
  private final Workers workers;
  private final ServerNodes nodes;
  private final SharedLog log;
  private final MemberPings pings;
  private final ClientRequestRouter clients;
  private final BusyLinkReports busyLinks;
  private final CoalescedHeartbeat heartbeats;
  private final WaitingGroups waiting;
  private final GroupDataExchange groupData;

  MessageRouter(
      ServerParts parts,
      ServerNodes nodes,
      ClientRequestRouter clients,
      BusyLinkReports busyLinks,
      WaitingGroups waiting,
      GroupDataExchange groupData) {
    this.self = parts.self();
    this.workers = parts.workers;
    this.log = parts.log;
    this.pings = parts.pings;
    this.heartbeats = parts.heartbeat;
    this.waiting = waiting;
    this.groupData = groupData;
    this.nodes = nodes;
    this.clients = clients;
    this.busyLinks = busyLinks;
  }

  @Override
  public void receive(Message message) {
    NodeInbox inbox = inboxFor(message);
    if (inbox != null) {
      inbox.receive(message);
    }
  }

  @Override
  public void receive(List<Message> messages) {
    workers.carry(() -> messages.forEach(this::receive));
  }

  @Override
  public void threadOffered(Executor thread) {
    workers.borrow(thread);
    clients.collectOn(thread);
  }

  /**
   * Returns the inbox of the message's group. Returns null if there is nothing more to do, because
   * the message was about the whole server, or must be ignored.
   */
  private @Nullable NodeInbox inboxFor(Message message) {
    if (!pings.passes(message)) {
      return null;
    }
    if (message instanceof ServerHeartbeat heartbeat) {
      heartbeats.receive(heartbeat);
      groupData.askAgain(); // It needs no timer, because only a running server can answer.
      return null;
    }
    if (message instanceof SeedReport report && report.to().equals(self)) {
      waiting.onReport(report);
      if (!report.isFormed() && report.configuration().isEmpty()) {
        return null; // The transport speaks for a seed that has not started the group.
      }
    }
    if (message instanceof ExtensionMessage extension && !isForCore(extension)) {
      if (extension.to().equals(self) && RelayedStatus.isIn(extension)) {
        clients.onRelayed(extension);
      } else if (extension.to().equals(self) && GroupDataExchange.handles(extension)) {
        groupData.receive(extension);
      }
      return null;
    }
    // A message for another server shows that some transport is wrong. This server can ignore it.
    // A message of an unknown group may be late: it must not bring back a replica that was
    // removed.
    NodeRuntime<?, ?> node = nodes.get(message.group());
    return node != null && message.to().equals(self) ? node.inbox() : null;
  }

  private static boolean isForCore(ExtensionMessage message) {
    return ReadQuestion.isIn(message)
        || StateCheck.isIn(message)
        || BacklogMessage.isIn(message)
        || WaitMessage.typeOf(message) != null
        || PatienceMessage.isIn(message);
  }

  @Override
  public void request(Bytes request, ClientRole role, Consumer<Bytes> responder) {
    clients.onRequest(request, role, responder);
  }

  @Override
  public void clusterTold(GroupId group, ClusterNumber cluster) {
    nodes.tell(group, new Input.ClusterTold(cluster));
  }

  @Override
  public boolean hasLog(GroupId group) {
    return log.hasLog(group);
  }

  @Override
  public void bytesArriving(NodeId from) {
    busyLinks.onArriving(from);
  }

  @Override
  public void bytesDelivered(NodeId to) {
    busyLinks.onDelivered(to);
  }

  @Override
  public void processEnded(NodeId server) {
    nodes.tellAll(new Input.ForgetLeader(server));
    pings.post(new MemberPings.Ended(server));
    heartbeats.onProcessEnded(server);
  }
}
