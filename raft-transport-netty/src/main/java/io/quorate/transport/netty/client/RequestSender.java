// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.netty.channel.EventLoop;
import io.quorate.RaftStatus;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.link.InflightRequest;
import io.quorate.transport.netty.link.RequestFailedException;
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

  /** Receives the end of a request, on the event loop: a response, or why there is none. */
  interface Handler {
    void onAnswer(@Nullable ClientResponse response, @Nullable Throwable failure);
  }

  /** What the silence or the failure of a server means for a request. */
  enum Kind {
    /** The request stays with its server until its limit. */
    FIXED,
    /** The request is fixed, and a server that does not answer it soon counts as silent. */
    PROMPT,
    /** The request fails early if {@link ServerWatch} gives up its server. */
    MOVABLE,
    /** The request is fixed, and its end does not change which server the client prefers. */
    PROBE
  }

  /**
   * Time for which one server gets a request before another server gets it too. Later attempts get
   * up to four times as much, because the request itself may be slow.
   */
  final long attemptNanos;

  private final EventLoop loop;
  private final GroupId group;
  private final ClientServers servers;

  /** Links with requests that were not flushed yet. */
  private final Queue<ClientLink> toFlush = new ArrayDeque<>();

  private boolean isFlushPlanned;

  private long askMembersAt = System.nanoTime();

  RequestSender(EventLoop loop, GroupId group, ClientServers servers, Duration attempt) {
    this.attemptNanos = attempt.toNanos();
    this.loop = loop;
    this.group = group;
    this.servers = servers;
  }

  /** Returns a sender for the same group that has connections of its own. */
  RequestSender withOwnLinks() {
    return new RequestSender(loop, group, servers.withOwnLinks(), Duration.ofNanos(attemptNanos));
  }

  ClientServers servers() {
    return servers;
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
    ask(server, group, action, fields, kind, limit, handler);
  }

  /** Sends a request about any group, which does not change which server the client prefers. */
  void askAbout(
      GroupId other, NodeAddress server, ClientRequest.Action action, long limit, Handler handler) {
    ask(server, other, action, Fields.NONE, Kind.PROBE, limit, handler);
  }

  private void ask(
      NodeAddress server,
      GroupId about,
      ClientRequest.Action action,
      Fields fields,
      Kind kind,
      long limit,
      Handler handler) {
    long now = System.nanoTime();
    long millis =
        Math.max(1, Math.min((limit - now) / 1_000_000, ClientRequest.MAX_TIMEOUT_MILLIS));
    ClientLink link = servers.link(server);
    link.send(new Request(
        server, new ClientRequest(about, millis, action, fields), kind, now, limit, handler));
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
      askStatus(servers.current(), Kind.MOVABLE, now, status -> {
        if (status != null) {
          servers.onStatus(status, System.nanoTime());
        }
      });
    }
  }

  /** Asks a server for its status. The receiver gets null if there is no readable one. */
  void probe(NodeAddress server, long now, Consumer<@Nullable RaftStatus> receiver) {
    askStatus(server, Kind.PROBE, now, receiver);
  }

  /** Connects to a server before a request needs it, and notes if that fails. */
  void connect(NodeAddress server, long now) {
    ClientLink link = servers.link(server);
    if (!link.isConnected() && link.isIdle()) {
      askStatus(server, Kind.FIXED, now, status -> {});
    }
  }

  private void askStatus(
      NodeAddress server, Kind kind, long now, Consumer<@Nullable RaftStatus> receiver) {
    ask(server, new Status(), Fields.NONE, kind, now + attemptNanos, (response, failure) -> {
      RaftStatus status = null;
      try {
        if (response != null && response.outcome() == Outcome.DONE) {
          status = StatusFormat.read(response.content()).status();
          servers.onIdentified(server, status.self());
        }
        if (kind == Kind.MOVABLE && response != null) {
          moveOnIfIgnorant(server, status);
        }
      } finally {
        // A server of another release may send a report that this client cannot read.
        receiver.accept(status);
      }
    });
  }

  /** Leaves a server that can name no member, because its name may also lead to one that can. */
  private void moveOnIfIgnorant(NodeAddress server, @Nullable RaftStatus status) {
    ClientLink link = servers.link(server);
    // An operator asks about all groups on one connection, also if the server lacks this one.
    if (status == null ? !link.isOperator() : status.configuration().isEmpty()) {
      link.moveOn();
    }
  }

  private final class Request extends InflightRequest {
    private final NodeAddress server;
    private final ClientRequest request;
    private final ClientRequest.Content content;
    private final Kind kind;
    private final Handler handler;

    Request(
        NodeAddress server,
        ClientRequest request,
        Kind kind,
        long now,
        long limit,
        Handler handler) {
      super(request.fields(), now, limit);
      this.server = server;
      this.request = request;
      this.content = request.parts();
      this.kind = kind;
      this.handler = handler;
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
    protected void onResponse(Bytes bytes) {
      ClientResponse response;
      try {
        response = ClientResponse.fromBytes(bytes);
      } catch (IllegalArgumentException e) {
        end(null, e);
        return;
      }
      end(response, null);
    }

    @Override
    protected void onFailure(RequestFailedException failure) {
      end(null, failure);
    }

    private void end(@Nullable ClientResponse response, @Nullable Throwable failure) {
      try {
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
        if (!(request.action() instanceof Status)) {
          servers.onHelped(server, now);
        }
      } else if (now - madeAt >= TimeUnit.MILLISECONDS.toNanos(request.timeoutMillis())) {
        servers.onSlow(server, madeAt, now);
      } else {
        servers.onFailed(server, now);
      }
    }
  }
}
