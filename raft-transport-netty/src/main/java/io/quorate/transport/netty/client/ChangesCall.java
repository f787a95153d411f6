// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CompactedException;
import io.quorate.client.ChangesFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.route.ClientServers;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request for the applied commands from an index on. */
public final class ChangesCall<C> extends ClientCall<Changes<C>> {
  private final long from;
  private final Codec<C> commands;

  public ChangesCall(long from, Codec<C> commands, long deadline) {
    super(deadline);
    this.from = from;
    this.commands = commands;
  }

  @Override
  ClientRequest.Action action() {
    return new ClientRequest.ReadChanges(from);
  }

  @Override
  int size() {
    return 0;
  }

  /**
   * Asks each other server once after this one has compacted the commands, because a new member has
   * a shorter feed than the others.
   *
   * @param onEnd gets the commands, or else the refusal of the server with the longest feed
   */
  void search(
      RequestSender sender,
      NodeAddress asked,
      ClientResponse refusal,
      Consumer<ClientResponse> onEnd) {
    ClientServers servers = sender.servers();
    long recently = System.nanoTime() - sender.attemptNanos;
    // A reader of many pages must not wait for the same silent server each time.
    List<NodeAddress> others = servers.all().stream()
        .filter(server -> !server.equals(asked))
        .sorted(Comparator.comparing(server -> !servers.hasHelpedSince(server, recently)))
        .toList();
    askFirst(sender, others, refusal, onEnd);
  }

  private void askFirst(
      RequestSender sender,
      List<NodeAddress> others,
      ClientResponse refusal,
      Consumer<ClientResponse> onEnd) {
    heldFailure = refusal;
    if (others.isEmpty() || isOver() || future.isDone()) {
      onEnd.accept(refusal);
      return;
    }
    long now = System.nanoTime();
    long share = Math.min((deadline - now) / others.size() * 3 / 4, sender.attemptNanos);
    sender.ask(others.get(0), action(), now + share, (response, failure) -> {
      // A server that lags answers without commands, and may never get them.
      if (response != null && response.outcome() == Outcome.DONE && response.index() > from) {
        onEnd.accept(response);
      } else {
        askFirst(sender, others.subList(1, others.size()), longerFeed(refusal, response), onEnd);
      }
    });
  }

  private static ClientResponse longerFeed(ClientResponse refusal, @Nullable ClientResponse other) {
    return other != null && other.outcome() == Outcome.COMPACTED && other.index() < refusal.index()
        ? other
        : refusal;
  }

  /** Completes the future with the outcome of a {@link #search}. */
  void complete(ClientResponse found) {
    if (found.outcome() == Outcome.DONE) {
      succeed(found);
    } else {
      fail(found);
    }
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(
        new Changes<>(ChangesFormat.read(response.content(), commands), response.index()));
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(
        response.outcome() == Outcome.COMPACTED
            ? new CompactedException(response.index())
            : new IllegalArgumentException(response.content().toUtf8()));
  }
}
