// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.netty.channel.EventLoop;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.wire.Fields;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends single requests to single servers. From the answers, it learns who the members are and
 * which server to prefer. Confined to the event loop.
 */
final class RequestSender {
  /**
   * Time for which one server gets a request before another server gets it too. Later attempts last
   * up to four times as long, because the request itself may be slow.
   */
  static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long MEMBERS_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Receives the end of a request, on the event loop: a response, or why there is none. */
  interface Handler {
    void onAnswer(@Nullable ClientResponse response, @Nullable Throwable failure);
  }

  private final EventLoop loop;
  private final GroupId group;
  private final ClientServers servers;

  /** Links with requests that were not flushed yet. */
  private final Set<ClientLink> toFlush = new HashSet<>();

  private long askMembersAt = System.nanoTime();

  RequestSender(EventLoop loop, GroupId group, ClientServers servers) {
    this.loop = loop;
    this.group = group;
    this.servers = servers;
  }

  ClientServers servers() {
    return servers;
  }

  /** Sends a request without fields. */
  void ask(NodeAddress server, ClientRequest.Action action, long limit, Handler handler) {
    ask(server, action, Fields.NONE, limit, handler);
  }

  /**
   * Sends a request to this server.
   *
   * @param limit time at which the request fails, on the clock of {@link System#nanoTime}
   */
  void ask(
      NodeAddress server, ClientRequest.Action action, Fields fields, long limit, Handler handler) {
    long left = (limit - System.nanoTime()) / 1_000_000;
    long millis = Math.max(1, Math.min(left, ClientRequest.MAX_TIMEOUT_MILLIS));
    Bytes content = new ClientRequest(group, millis, action, fields).content();
    InflightRequest request = new InflightRequest(content, fields, limit);
    CompletableFuture<?> unused = request
        .future
        .thenApply(ClientResponse::fromBytes)
        .whenComplete((response, failure) -> {
          noteAnswer(server, action, response);
          handler.onAnswer(
              response, failure instanceof CompletionException e ? e.getCause() : failure);
        });
    ClientLink link = servers.link(server);
    link.send(request);
    toFlush.add(link);
    if (toFlush.size() == 1) {
      loop.execute(this::flush);
    }
  }

  /** Notes whether a server has helped, so that the next request goes to the right one. */
  private void noteAnswer(
      NodeAddress server, ClientRequest.Action action, @Nullable ClientResponse response) {
    boolean hasHelped = response != null
        && response.outcome() != Outcome.TRY_AGAIN
        && response.outcome() != Outcome.UNKNOWN;
    if (!hasHelped) {
      askMembersAt = System.nanoTime();
    }
    if (response != null && action instanceof OfServer request) {
      // If the request was for another server, this one has not failed.
      if (response.outcome() == Outcome.DONE) {
        servers.onFound(request.server(), server);
      } else {
        servers.forget(server);
      }
    } else if (hasHelped) {
      servers.onAnswered(server);
    } else {
      servers.onFailed(server);
    }
  }

  void flush() {
    toFlush.forEach(ClientLink::flush);
    toFlush.clear();
  }

  void askForMembersIfDue(long now) {
    if (now - askMembersAt >= 0) {
      askMembersAt = now + MEMBERS_NANOS;
      ask(servers.current(), new Status(), now + ATTEMPT_NANOS, this::onStatus);
    }
  }

  private void onStatus(@Nullable ClientResponse response, @Nullable Throwable failure) {
    if (response != null && response.outcome() == Outcome.DONE) {
      servers.onStatus(StatusFormat.read(response.content()).status());
    }
  }
}
