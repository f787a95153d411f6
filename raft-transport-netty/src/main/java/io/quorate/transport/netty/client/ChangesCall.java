// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CompactedException;
import io.quorate.HistoryReplacedException;
import io.quorate.client.ChangesFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.CursorField;
import io.quorate.model.internal.Cursor;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.route.ClientServers;
import io.quorate.wire.Fields;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request for the applied commands after a cursor. */
public final class ChangesCall<C> extends ClientCall<Changes<C>> {
  private final Cursor after;
  private final Codec<C> commands;

  public ChangesCall(Cursor after, Codec<C> commands, long deadline) {
    super(deadline);
    this.after = after;
    this.commands = commands;
  }

  @Override
  ClientRequest.Action action() {
    return new ClientRequest.ReadChanges(after.index() + 1);
  }

  @Override
  Fields fields() {
    return CursorField.of(after.history().isEmpty() ? "" : after.toString(), false);
  }

  /** Returns whether another server may have the commands that this response refuses. */
  static boolean isCompacted(ClientResponse response) {
    return response.outcome() == Outcome.COMPACTED && response.content().isEmpty();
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
    sender.ask(
        others.get(0),
        action(),
        fields(),
        RequestSender.Kind.FIXED,
        now + share,
        (response, failure) -> {
          // A server that lags answers without commands, and may never get them.
          if (response != null
              && response.outcome() == Outcome.DONE
              && response.index() > after.index() + 1) {
            onEnd.accept(response);
          } else {
            askFirst(
                sender, others.subList(1, others.size()), longerFeed(refusal, response), onEnd);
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
    future.complete(new Changes<>(
        ChangesFormat.read(response.content(), commands),
        response.index(),
        CursorField.in(response.fields(), response.index() - 1).toString()));
  }

  @Override
  void fail(ClientResponse response) {
    String text = response.content().toUtf8();
    future.completeExceptionally(
        response.outcome() != Outcome.COMPACTED
            ? new IllegalArgumentException(text)
            : isCompacted(response)
                ? new CompactedException(response.index())
                : new HistoryReplacedException(text, response.index()));
  }
}
