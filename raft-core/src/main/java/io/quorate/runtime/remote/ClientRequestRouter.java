// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.client.AdministrationField;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.SpreadLeaders;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.ClientRole;
import io.quorate.text.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes each request of a remote client to the group that it names. */
public final class ClientRequestRouter {
  private static final int MAX_LISTED_GROUPS = 10;

  private final NodeId self;
  private final Workers workers;
  private final StatusRelay relay;
  private final Predicate<SpreadLeaders> spreadLeaders;
  private final Supplier<Set<GroupId>> logs;
  private final NavigableMap<GroupId, ServedNode<?, ?>> nodes = new ConcurrentSkipListMap<>();

  /** Null until it is needed. Guarded by this. */
  private @Nullable GroupLister lister;

  /** Guarded by this. */
  private boolean isClosed;

  /** Groups that have received a request. The others need no worker for requests. */
  private final Map<GroupId, ClientRequestHandler<?, ?>> used = new ConcurrentHashMap<>();

  private record Arrived(Bytes bytes, ClientRole role, Consumer<Bytes> responder) {}

  /** Thread of the transport, or null if it has offered none. */
  private volatile @Nullable Executor transportThread;

  /** Requests that wait until the transport has read all connections. Guarded by this. */
  private List<Arrived> arrived = new ArrayList<>();

  /** Guarded by this. */
  private boolean isStartPlanned;

  private volatile Predicate<ServedNode<?, ?>> isOpen = node -> false;

  /**
   * Creates an object that knows no groups yet.
   *
   * @param spreadLeaders spreads the leaders of all groups; returns false if there can be only one
   * @param logs returns the groups that have a log on this server
   */
  public ClientRequestRouter(
      NodeId self,
      Workers workers,
      StatusRelay relay,
      Predicate<SpreadLeaders> spreadLeaders,
      Supplier<Set<GroupId>> logs) {
    this.relay = relay;
    this.logs = logs;
    this.self = self;
    this.workers = workers;
    this.spreadLeaders = spreadLeaders;
  }

  /** Lets remote clients see the status of a group, and lets operators administer it. */
  public void serve(ServedNode<?, ?> node) {
    nodes.put(node.core().id(), node);
    if (workers.startsThreads()) {
      try {
        // Its thread serves clients and operators, and could not start at the limit of threads.
        var _ = startLister();
      } catch (OutOfMemoryError _) {
        // Each request tries again.
      }
    }
  }

  /**
   * Treats clients without a certificate as operators of these nodes. That role allows no commands.
   */
  public void openAdministration(Predicate<ServedNode<?, ?>> ofNodes) {
    isOpen = ofNodes;
  }

  /** Refuses further requests to a group. */
  public void remove(GroupId group) {
    nodes.remove(group);
    ClientRequestHandler<?, ?> requests = used.remove(group);
    if (requests != null) {
      requests.close();
    }
  }

  /**
   * Lets requests wait for a task of the transport's thread. That task follows the reading of all
   * connections, so one hand-over carries the requests of all clients.
   */
  public void collectOn(Executor thread) {
    transportThread = thread;
  }

  /** Starts a request, and passes the answer to the responder. */
  public void onRequest(Bytes bytes, ClientRole role, Consumer<Bytes> responder) {
    Executor thread = transportThread;
    if (thread == null) {
      start(bytes, role, responder);
      return;
    }
    synchronized (this) {
      arrived.add(new Arrived(bytes, role, responder));
      if (isStartPlanned) {
        return;
      }
      isStartPlanned = true;
    }
    try {
      thread.execute(this::startArrived);
    } catch (Throwable _) {
      // The transport is closed, or there is no memory. Later requests would wait for ever.
      startArrived();
    }
  }

  private void startArrived() {
    List<Arrived> batch;
    synchronized (this) {
      isStartPlanned = false;
      batch = arrived;
      arrived = new ArrayList<>();
    }
    workers.carry(() -> batch.forEach(this::startGuarded));
  }

  /** Starts a request. Its failure must not keep the others of its batch from their answers. */
  private void startGuarded(Arrived request) {
    try {
      start(request.bytes, request.role, request.responder);
    } catch (Throwable e) {
      request.responder.accept(
          ClientResponse.of(Outcome.UNKNOWN, Failures.describe(e)).toBytes());
    }
  }

  private void start(Bytes bytes, ClientRole role, Consumer<Bytes> responder) {
    ClientRequest request;
    try {
      request = ClientRequest.fromBytes(bytes);
    } catch (IllegalArgumentException e) {
      responder.accept(
          ClientResponse.of(Outcome.REFUSED, String.valueOf(e.getMessage())).toBytes());
      return;
    }
    Consumer<ClientResponse> answer = response -> responder.accept(response.toBytes());
    if (request.action() instanceof ClientRequest.ListGroups list) {
      if (admit(request, answer)) {
        boolean refuses = role == ClientRole.ANYBODY && !nodes.values().stream().allMatch(isOpen);
        listGroups(
            request,
            list.limit(),
            page -> answer.accept(refuses ? AdministrationField.addTo(page) : page));
      }
      return;
    }
    if (request.action() instanceof ClientRequest.ListGroupsOf list) {
      if (admit(request, answer)) {
        listGroupsOf(list, request, answer);
      }
      return;
    }
    if (request.action() instanceof SpreadLeaders spread) {
      if (admit(request, answer)) {
        answer.accept(spreadLeaders(spread, role));
      }
      return;
    }
    ClientRequestHandler<?, ?> requests = used.get(request.group());
    if (requests == null) {
      requests = used.computeIfAbsent(request.group(), this::requestsOf);
    }
    if (requests != null) {
      requests.start(request, roleOf(role, isOpen.test(requests.served())), answer);
    } else {
      List<Long> others =
          nodes.keySet().stream().map(GroupId::value).limit(MAX_LISTED_GROUPS).toList();
      ClientResponse refusal = ClientResponse.of(
          Outcome.TRY_AGAIN,
          self + " does not run group " + request.group().value()
              + (others.isEmpty() ? "" : ", but for example " + others)
              + adviceFor(request.group(), others));
      answer.accept(refusal);
    }
  }

  private static ClientRole roleOf(ClientRole proven, boolean isOpen) {
    return proven == ClientRole.ANYBODY && isOpen ? ClientRole.OPERATOR : proven;
  }

  /** A request for group 0 usually comes from a caller that has chosen no group. */
  private static String adviceFor(GroupId wanted, List<Long> running) {
    return wanted.equals(GroupId.FIRST) && running.size() == 1
        ? ". To use that group, build the client with .group(" + running.get(0)
            + "), or run quorate with --group " + running.get(0)
        : "";
  }

  /** Refuses a request about all groups that is meant for another cluster, or returns true. */
  private boolean admit(ClientRequest request, Consumer<ClientResponse> answer) {
    if (request.fields().isEmpty()) {
      return true;
    }
    ServedNode<?, ?> node = nodes.get(IdentityFields.groupOf(request));
    GroupIdentity own = node == null ? GroupIdentity.NONE_YET : node.identity();
    boolean isAdmitted = IdentityFields.admits(request, own);
    if (!isAdmitted) {
      answer.accept(IdentityFields.refusal(self, own));
    }
    return isAdmitted;
  }

  public void onStatusRequest(StatusRequest request) {
    relay.onRequest(request, this::listGroups);
  }

  public void onStatusResponse(StatusResponse response) {
    relay.onResponse(response);
  }

  private void listGroupsOf(
      ClientRequest.ListGroupsOf list, ClientRequest request, Consumer<ClientResponse> answer) {
    // A load balancer can lead the client to the very member.
    if (list.member().equals(self)) {
      listGroups(request, list.limit(), answer);
    } else {
      relay.ask(list.member(), request, answer);
    }
  }

  private void listGroups(ClientRequest request, int limit, Consumer<ClientResponse> answer) {
    GroupLister present = startLister();
    if (present == null) {
      answer.accept(ClientResponse.of(Outcome.TRY_AGAIN, self + " is being closed"));
    } else {
      present.start(request, limit, answer);
    }
  }

  private synchronized @Nullable GroupLister startLister() {
    if (lister == null && !isClosed) {
      lister = new GroupLister(self, nodes, logs, workers);
    }
    return lister;
  }

  /** Refuses further requests about all groups. */
  public void close() {
    relay.close();
    GroupLister present;
    synchronized (this) {
      isClosed = true;
      present = lister;
    }
    if (present != null) {
      present.close();
    }
  }

  private @Nullable ClientRequestHandler<?, ?> requestsOf(GroupId group) {
    ServedNode<?, ?> node = nodes.get(group);
    return node == null ? null : new ClientRequestHandler<>(node, workers);
  }

  private ClientResponse spreadLeaders(SpreadLeaders request, ClientRole role) {

    String refusal =
        OperatorRequests.whyNoOperator(roleOf(role, nodes.values().stream().anyMatch(isOpen)));
    if (refusal != null) {
      return ClientResponse.of(Outcome.REFUSED, refusal);
    }
    if (!spreadLeaders.test(request)) {
      return ClientResponse.of(
          Outcome.REFUSED, self + " has only one group, so there are no leaders to spread");
    }
    return Responses.answer(Bytes.EMPTY);
  }
}
