// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.netty.channel.EventLoop;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ExpectedIdentity.Origin;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.client.PredecessorField;
import io.quorate.client.Preview10Texts;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.link.InflightRequest;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.transport.netty.route.ClientServers;
import io.quorate.transport.netty.route.IdentityGuard;
import io.quorate.transport.netty.route.MemberTracker;
import io.quorate.transport.netty.route.Prober;
import io.quorate.transport.netty.route.RouteFinder;
import io.quorate.wire.Fields;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends single requests to single servers. From the answers, it learns who the members are and
 * which server to prefer. Confined to the event loop.
 */
final class RequestSender {
  private static final SafeLogger LOG = SafeLogger.of(RequestSender.class);

  private static final long MEMBERS_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The same pause while the group has no identity, so that calls stay with the given servers. */
  private static final long FORMING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Time for which a connection that was opened in advance stays without a request. */
  private static final long STANDBY_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Receives the end of a request, on the event loop: a response, or why there is none. */
  interface Handler {
    void onAnswer(@Nullable ClientResponse response, @Nullable Throwable failure);

    /** If the request times out, its server has failed unless it has helped since this time. */
    default long judgedSince(long sentAt, long limit) {
      return sentAt;
    }
  }

  /** What the silence or the failure of a server means for a request. */
  enum Kind {
    /** The request stays with its server until its limit. */
    FIXED,
    /** The request is fixed, and a server that does not answer it soon counts as silent. */
    PROMPT,
    /** The request fails early if {@link ServerMonitor} gives up its server. */
    MOVABLE,
    /** The request waits for a long time, unless it is recalled; see {@link ParkedWatches}. */
    PARKED,
    /** The request is fixed, and its end does not change which server the client prefers. */
    PROBE
  }

  /**
   * Time for which one server gets a request before another server gets it too. Later attempts get
   * up to four times as much, because the request itself may be slow.
   */
  final long attemptNanos;

  private final EventLoop loop;
  final GroupId group;
  private final ClientServers servers;
  private final IdentityGuard guard;
  private final Prober prober = this::probeOn;
  private final RouteFinder routeFinder;

  /** Links with requests that were not flushed yet. */
  private final Queue<ClientLink> toFlush = new ArrayDeque<>();

  private boolean isFlushPlanned;

  private long askMembersAt = System.nanoTime();

  RequestSender(
      EventLoop loop, GroupId group, ClientServers servers, IdentityGuard guard, Duration attempt) {
    this.attemptNanos = attempt.toNanos();
    this.loop = loop;
    this.group = group;
    this.servers = servers;
    this.guard = guard;
    this.routeFinder = new RouteFinder(servers, prober);
  }

  /** Returns a sender for the same group that has connections of its own. */
  RequestSender withOwnLinks() {
    return new RequestSender(
        loop, group, servers.withOwnLinks(), guard, Duration.ofNanos(attemptNanos));
  }

  MemberTracker newMemberTracker() {
    return new MemberTracker(servers, routeFinder, this::probeOn);
  }

  ClientServers servers() {
    return servers;
  }

  IdentityGuard guard() {
    return guard;
  }

  /** Returns whether a server has no identity yet, although the group has one. */
  boolean isFromNewServer(ClientResponse response) {
    return guard.expected().identity().isKnown()
        && GroupIdentity.NONE_YET.equals(IdentityFields.namedIn(response));
  }

  /** Sends a fixed request without fields. */
  void ask(NodeAddress server, ClientRequest.Action action, long limit, Handler handler) {
    ask(server, action, Fields.NONE, Kind.FIXED, limit, handler);
  }

  /**
   * Sends a request to this server.
   *
   * @param limit time at which the request fails, on the clock of {@link System#nanoTime}
   */
  void ask(
      NodeAddress server,
      ClientRequest.Action action,
      Fields fields,
      Kind kind,
      long limit,
      Handler handler) {
    ask(servers.link(server), group, action, fields, kind, limit, handler);
  }

  /** Sends a request about any group, which does not change which server the client prefers. */
  void askAbout(
      GroupId other, NodeAddress server, ClientRequest.Action action, long limit, Handler handler) {
    ask(servers.link(server), other, action, Fields.NONE, Kind.PROBE, limit, handler);
  }

  private void ask(
      ClientLink link,
      GroupId about,
      ClientRequest.Action action,
      Fields fields,
      Kind kind,
      long limit,
      Handler handler) {
    long now = System.nanoTime();
    long millis =
        Math.max(1, Math.min((limit - now) / 1_000_000, ClientRequest.MAX_TIMEOUT_MILLIS));
    // A page has the identities of all its groups, which ListedIdentities compares.
    boolean isChecked = guard.expected().isDemanded()
        || (about.value() == group.value()
            && !(action instanceof ClientRequest.ListGroups)
            && !(action instanceof ClientRequest.ListGroupsOf));
    Fields sent = isChecked ? guard.expected().addTo(fields, link.address()) : fields;
    Request request = new Request(
        link, new ClientRequest(about, millis, action, sent), kind, now, limit, handler);
    request.withoutIdentity = isChecked && !guard.expected().identity().isKnown() ? fields : null;

    link.send(request);
    if (!toFlush.contains(link)) {
      toFlush.add(link);
    }
    if (!isFlushPlanned) {
      loop.execute(this::flush);
      isFlushPlanned = true;
    }
  }

  void flush() {
    isFlushPlanned = false;
    // A request that fails in a flush may lead to further ones.
    while (!toFlush.isEmpty()) {
      toFlush.remove().flush();
    }
  }

  void askForMembersIfDue(long now) {
    if (now - askMembersAt >= 0) {
      askMembersAt = now + MEMBERS_NANOS;
      NodeAddress server = servers.current();
      askStatus(servers.link(server), Kind.MOVABLE, now, status -> {
        if (status != null) {
          routeFinder.onMembers(server, status, System.nanoTime());
        }
      });
    }
  }

  /** Asks a server for its status. The receiver gets null if there is no readable one. */
  void probe(NodeAddress server, long now, Consumer<@Nullable RaftStatus> receiver) {
    askStatus(servers.link(server), Kind.PROBE, now, receiver);
  }

  /** Asks a server for its status and health. The receiver gets null if they are not readable. */
  void probeHealth(NodeAddress server, long now, Consumer<@Nullable ServerReport> receiver) {
    askReport(servers.link(server), Kind.PROBE, now, receiver);
  }

  private void probeOn(ClientLink link, Consumer<@Nullable RaftStatus> receiver) {
    askStatus(link, Kind.PROBE, System.nanoTime(), receiver);
  }

  /** Connects to a server before a request needs it, and notes if that fails. */
  void connect(NodeAddress server, long now) {
    ClientLink link = servers.link(server);
    link.keepUntil(now + STANDBY_NANOS);
    if (!link.isConnected() && link.isIdle()) {
      askStatus(link, Kind.FIXED, now, status -> {});
    }
  }

  private void askStatus(
      ClientLink link, Kind kind, long now, Consumer<@Nullable RaftStatus> receiver) {
    askReport(link, kind, now, report -> receiver.accept(report == null ? null : report.status()));
  }

  private void askReport(
      ClientLink link, Kind kind, long now, Consumer<@Nullable ServerReport> receiver) {
    ask(link, group, new Status(), Fields.NONE, kind, now + attemptNanos, (response, failure) -> {
      if (response != null) {
        link.onStatus(now);
      }
      ServerReport report = null;
      try {
        if (response != null && response.outcome() == Outcome.DONE && !isFromNewServer(response)) {
          report = StatusFormat.read(response.content());
        }
        RaftStatus status = report == null ? null : report.status();
        // An operator asks about all groups on one connection, also if the server lacks this one.
        if (response != null && servers.isInUse(link) && (status != null || !link.isOperator())) {
          onStatus(link, kind, status);
        }
      } finally {
        // A server of another release may send a report that this client cannot read.
        receiver.accept(report);
      }
    });
  }

  private void onStatus(ClientLink link, Kind kind, @Nullable RaftStatus status) {
    if (status != null) {
      servers.onIdentified(link.address(), status.self());
    }
    if (kind == Kind.MOVABLE && (status == null || status.configuration().isEmpty())) {
      link.moveOn(); // The name may also lead to a server that can name the members.
    }
    routeFinder.onStatus(link.address(), status, System.nanoTime());
  }

  private final class Request extends InflightRequest {
    private final ClientLink link;
    private final NodeAddress server;
    private final ClientRequest.Content content;
    private final Kind kind;
    private final Handler handler;
    private ClientRequest request;

    /** The caller's own fields if the client knew no identity when it made the request, or null. */
    private @Nullable Fields withoutIdentity;

    Request(
        ClientLink link, ClientRequest request, Kind kind, long now, long limit, Handler handler) {
      super(request.fields(), now, limit);
      this.link = link;
      this.server = link.address();
      this.request = request;
      this.content = request.parts();
      this.kind = kind;
      this.handler = handler;
    }

    @Override
    protected void beforeWrite() {
      if (withoutIdentity != null) {
        fields = guard.expected().addTo(withoutIdentity, server);
        request =
            new ClientRequest(request.group(), request.timeoutMillis(), request.action(), fields);
      }
    }

    @Override
    protected long contentSize() {
      return content.size();
    }

    @Override
    protected void writeContent(ByteBuffer target) {
      content.writeTo(target);
    }

    @Override
    protected boolean isPrompt() {
      return kind == Kind.PROMPT || kind == Kind.MOVABLE;
    }

    @Override
    protected boolean isMovable() {
      return kind == Kind.MOVABLE;
    }

    @Override
    protected boolean isParked() {
      return kind == Kind.PARKED;
    }

    @Override
    protected void onRecalled(RequestFailedException reason) {
      handler.onAnswer(null, reason);
    }

    @Override
    protected void onResponse(Bytes bytes) {
      ClientResponse response;
      Origin origin;
      try {
        response = ClientResponse.fromBytes(bytes);
        response = isForPreview10 ? Preview10Texts.read(response) : response;
        origin = guard.judge(server, request, response);
      } catch (IllegalArgumentException e) {
        end(null, e);
        return;
      }
      guard.onAnswer(server, origin, System.nanoTime());
      GroupIdentity named = IdentityFields.namedIn(response);
      boolean wasAdmitted =
          named == null ? origin == Origin.OWN : IdentityFields.admits(request, named);
      if (named != null && !guard.expected().identity().isKnown()) {
        seekIdentity(named, System.nanoTime());
      }
      if (origin == Origin.STRANGER || !wasAdmitted) {
        onWrongServer(response, origin, wasAdmitted);
        return;
      }
      if (request.action() instanceof Status
          && response.outcome() == Outcome.DONE
          && origin == Origin.OWN
          && guard.expected().canCall(server)) {
        routeFinder.onReached(server);
      }
      end(guard.machine().onResponse(request, response), null);
    }

    private void seekIdentity(GroupIdentity named, long now) {
      if (named.isKnown()) {
        guard.askGiven(servers, prober, now);
      } else if (askMembersAt - now > FORMING_NANOS) {
        askMembersAt = now + FORMING_NANOS;
      }
    }

    /** Ends the request as if the address had led nowhere. */
    private void onWrongServer(ClientResponse response, Origin origin, boolean wasAdmitted) {
      long now = System.nanoTime();
      Delivery delivery = wasAdmitted ? Delivery.SENT : Delivery.NOT_SENT;
      RequestFailedException failure =
          new RequestFailedException(delivery, guard.describe(server, response));
      if (origin == Origin.STRANGER) {
        routeFinder.onStranger(server);
        guard.keepOnly(servers);
      }
      end(null, failure);
      if (origin != Origin.OWN) {
        link.redial(now);
      }
    }

    @Override
    protected void onFailure(RequestFailedException failure) {
      end(null, failure);
    }

    private void end(@Nullable ClientResponse response, @Nullable Throwable failure) {
      try {
        if (response == null && servers.isInUse(link)) {
          routeFinder.onDown(server);
        }
        if (kind != Kind.PROBE) {
          noteAnswer(response, System.nanoTime());
        }
        handler.onAnswer(response, failure);
      } catch (RuntimeException e) {
        // The other requests on the connection must not fail with this one.
        LOG.debug("cannot use the answer of {}", server, e);
      }
    }

    /** Notes whether the server has helped, so that the next request goes to the right one. */
    private void noteAnswer(@Nullable ClientResponse response, long now) {
      if (response != null && PredecessorField.isMissing(response)) {
        return; // The answer to the earlier command tells whether this server helps.
      }
      boolean hasHelped = response != null
          && response.outcome() != Outcome.TRY_AGAIN
          && response.outcome() != Outcome.UNKNOWN;
      if (!hasHelped) {
        askMembersAt = now;
      }
      if (response != null && request.action() instanceof OfServer addressed) {
        // If the request was for another server, this one has not failed.
        if (response.outcome() == Outcome.DONE) {
          servers.onFound(addressed.server(), server);
        } else {
          servers.forget(server);
        }
      } else if (hasHelped) {
        servers.onAnswered(server);
        if (!(request.action() instanceof Status) && !guard.machine().isProbe(request)) {
          servers.onHelped(server, now);
        }
      } else if (now - deadlineNanos >= 0
          || now - madeAt >= TimeUnit.MILLISECONDS.toNanos(request.timeoutMillis())) {
        servers.onSlow(server, handler.judgedSince(madeAt, deadlineNanos), now);
      } else {
        servers.onFailed(server, now);
      }
      if (!hasHelped) {
        routeFinder.onFailure(now);
      }
    }
  }
}
