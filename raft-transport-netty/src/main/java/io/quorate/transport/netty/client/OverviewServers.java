// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ExpectedIdentity;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.client.OverviewPage;
import io.quorate.model.GroupId;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.overview.ListedIdentities;
import io.quorate.transport.netty.overview.OverviewRound;
import io.quorate.transport.netty.route.TargetGroup;
import io.quorate.transport.netty.threads.LoopTimer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests about all groups. A server gets one attempt for its first answer, and the timeout
 * for each further one. The page of a stranger counts as no answer. Confined to the event loop.
 */
final class OverviewServers implements OverviewRound.Servers {
  /** Time for which a comparison waits for further addresses once one has answered. */
  private static final long COMPARE_MILLIS = 1_000;

  private final RequestSender sender;
  private final Executor loop;
  private final TargetGroup destination;
  private final ListedIdentities identities;
  private final long timeoutNanos;
  private final long startedAt = System.nanoTime();

  OverviewServers(
      RequestSender sender,
      Executor loop,
      TargetGroup destination,
      ListedIdentities identities,
      long deadline) {
    this.sender = sender;
    this.loop = loop;
    this.destination = destination;
    this.identities = identities;
    this.timeoutNanos = deadline - startedAt;
  }

  /**
   * Asks each given address for the identity of the client's group, or of the next one. If they
   * answer about different groups, it compares their first full pages too.
   */
  void compareGiven(LoopTimer timer, CompletableFuture<ListedIdentities> result) {
    listGroups(destination.given(), destination.group(), 1, timer)
        .thenCompose(listed -> Set.copyOf(listed.values()).size() > 1
            ? listGroups(listed.keySet(), GroupId.FIRST, OverviewPage.MAX_GROUPS, timer)
            : CompletableFuture.completedFuture(listed))
        .thenApply(listed -> result.complete(identities))
        .exceptionally(result::completeExceptionally);
  }

  /** Returns the groups in one page of each server that names identities and answers soon. */
  private CompletableFuture<Map<NodeAddress, Set<GroupId>>> listGroups(
      Collection<NodeAddress> servers, GroupId first, int limit, LoopTimer timer) {
    var result = new CompletableFuture<Map<NodeAddress, Set<GroupId>>>();
    Map<NodeAddress, Set<GroupId>> listed = new HashMap<>();
    Set<NodeAddress> open = new HashSet<>(servers);
    for (NodeAddress server : List.copyOf(open)) {
      ask(server, first, new ClientRequest.ListGroups(limit), (response, why) -> {
        open.remove(server);
        if (response != null && !response.fields().isEmpty()) {
          listed.put(server, IdentityFields.listedIn(response).keySet());
        }
        if (open.isEmpty()) {
          result.complete(listed);
        } else if (response != null) {
          timer.after(COMPARE_MILLIS, () -> result.complete(listed));
        }
      });
    }
    return result;
  }

  @Override
  public void ask(
      NodeAddress server,
      GroupId group,
      ClientRequest.Action action,
      BiConsumer<@Nullable ClientResponse, Unreachable> handler) {
    long nanos = sender.servers().hasAnsweredSince(server, startedAt)
        ? timeoutNanos
        : Math.min(timeoutNanos, sender.attemptNanos);
    // The identities in the page of another member say nothing about this address.
    boolean isRelayed = action instanceof ClientRequest.ListGroupsOf;
    sender.askAbout(group, server, action, System.nanoTime() + nanos, (response, failure) -> {
      Unreachable why = response == null
          ? RequestFailedException.reasonOf(failure)
          : isRelayed ? null : whyStranger(server, response);
      // A request can fail at once, and the round must not be entered twice.
      loop.execute(() ->
          handler.accept(why == null ? response : null, why == null ? Unreachable.of("") : why));
    });
  }

  private @Nullable Unreachable whyStranger(NodeAddress server, ClientResponse page) {
    Map<GroupId, String> listed = new TreeMap<>();
    try {
      IdentityFields.listedIn(page)
          .forEach((group, named) -> listed.put(group, named.isKnown() ? named.toString() : ""));
    } catch (IllegalArgumentException e) {
      return Unreachable.of("the answer of " + server + " is unreadable: " + e.getMessage());
    }
    ExpectedIdentity<NodeAddress> expected = sender.guard().expected();
    if (expected.identity().isKnown()) {
      identities.learn(destination.group(), expected.identity().toString());
    }
    String why = listed.isEmpty() ? null : identities.onPage(server, listed);
    teach(expected, identities, destination.group());
    return why == null ? null : new Unreachable(Cause.WRONG_SERVER, why);
  }

  /** Passes the listed identity of a group on to a client of that group. */
  static void teach(
      ExpectedIdentity<NodeAddress> expected, ListedIdentities identities, GroupId group) {
    String identity = identities.of(group);
    if (identity != null) {
      expected.learn(GroupIdentity.parse(identity));
    }
  }
}
