// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.CoreMessage;
import io.quorate.message.types.ForwardingMessage;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.message.types.ServerMessage.GroupDataRequest;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;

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
  private final Preview10 lastRelease;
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
    this.lastRelease = parts.sender.lastRelease();
    this.heartbeats = parts.heartbeat;
    this.waiting = waiting;
    this.groupData = groupData;
    this.nodes = nodes;
    this.clients = clients;
    this.busyLinks = busyLinks;
  }

  @Override
  public void receive(Message message) {
    lastRelease.onArrival(message);
    route(Preview10.unwrap(message));
  }

  @Override
  public void receive(List<Message> messages) {
    workers.carry(() -> messages.forEach(this::receive));
  }

  private void route(Message message) {
    // A message for another server shows that some transport is wrong. This server can ignore it.
    if (!message.to().equals(self) || !pings.passes(message)) {
      return;
    }
    switch (message) {
      case Preview10.Old _ -> {} // The mark is removed already.
      case SeedReport report -> {
        waiting.onReport(report);
        // Otherwise the transport speaks for a seed that has not started the group.
        if (report.isFormed() || !report.configuration().isEmpty()) {
          toNode(report, NodeInbox::toLoop);
        }
      }
      case CoreMessage forCore -> toNode(forCore, NodeInbox::toLoop);
      case ForwardingMessage forwarded -> toNode(forwarded, NodeInbox::toLoop);
      case SnapshotChunk chunk -> toNode(chunk, NodeInbox::onChunk);
      case SnapshotChunkResponse response -> toNode(response, NodeInbox::onChunkResponse);
      case ServerHeartbeat heartbeat -> {
        heartbeats.receive(heartbeat);
        groupData.askAgain(); // It needs no timer, because only a running server can answer.
      }
      case Ping ping -> pings.onPing(ping);
      case PingResponse response -> pings.onResponse(response);
      case StatusRequest request -> clients.onStatusRequest(request);
      case StatusResponse response -> clients.onStatusResponse(response);
      case GroupDataRequest request -> groupData.onRequest(request);
      case GroupDataResponse response -> waiting.onResponse(response);
    }
  }

  /** A message of an unknown group may be late, and must not bring back a removed replica. */
  private <M extends Message> void toNode(M message, BiConsumer<NodeInbox, M> delivery) {
    NodeRuntime<?, ?> node = nodes.get(message.group());
    if (node != null) {
      delivery.accept(node.inbox(), message);
    }
  }

  @Override
  public void threadOffered(Executor thread) {
    workers.borrow(thread);
    clients.collectOn(thread);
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
