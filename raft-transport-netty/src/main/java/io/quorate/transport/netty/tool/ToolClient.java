// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tool;

import static java.util.Objects.requireNonNull;

import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.client.AdminCall;
import io.quorate.transport.netty.client.ClientCall;
import io.quorate.transport.netty.client.RunningClient;
import io.quorate.transport.netty.overview.ListedIdentities;
import io.quorate.transport.netty.overview.LiveOverview;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.RelayRound;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The calls of a {@code RaftClient} that only the tool makes. */
public final class ToolClient {
  private static volatile @Nullable Function<AutoCloseable, ToolClient> accessor;

  private final RunningClient client;
  private final Duration timeout;
  private final Function<RunningClient, AutoCloseable> raftClients;

  public ToolClient(
      RunningClient client, Duration timeout, Function<RunningClient, AutoCloseable> raftClients) {
    this.client = client;
    this.timeout = timeout;
    this.raftClients = raftClients;
  }

  /** Takes the access to the private field of {@code RaftClient}, while that class initializes. */
  public static void setAccessor(Function<AutoCloseable, ToolClient> ofRaftClient) {
    accessor = ofRaftClient;
  }

  /** Returns the entrance to a {@code RaftClient}, on whose type no subpackage may depend. */
  public static ToolClient of(AutoCloseable raftClient) {
    return requireNonNull(accessor).apply(raftClient);
  }

  /**
   * Returns a {@code RaftClient} for a group of an overview. It shares the connections of the given
   * one, and asks only the servers that have reported on the group.
   */
  @SuppressWarnings("unchecked") // Both clients have the same codecs.
  public static <T extends AutoCloseable> T forGroup(
      T raftClient, GroupId group, Overview overview) {
    ToolClient tool = of(raftClient);
    return (T) tool.raftClients.apply(tool.client.forGroup(group, overview.addressesOf(group)));
  }

  /** Returns a page of the holders in the structures, as {@code HeldLock} reads it. */
  public CompletableFuture<Bytes> listLocks(boolean ofElections, String after) {
    return administer(new ClientRequest.ListLocks(ofElections, after), ClientResponse::content);
  }

  /** Releases a handle of the structures, and returns whether there was one. */
  public CompletableFuture<Boolean> releaseLock(String lock, long fence) {
    return administer(new ClientRequest.ReleaseLock(lock, fence), response -> response.index() > 0);
  }

  public CompletableFuture<Boolean> hasOtherGroups() {
    return client.hasOtherGroups(deadline());
  }

  public CompletableFuture<Overview> overview(@Nullable GroupId only) {
    return client.overview(only, deadline());
  }

  public CompletableFuture<RelayRound.Result> relay(Overview direct, @Nullable GroupId only) {
    return client.relay(direct, only, deadline());
  }

  public LiveOverview liveOverview(@Nullable GroupId only) {
    return client.liveOverview(only);
  }

  public ListedIdentities identities() {
    return client.identities();
  }

  public CompletableFuture<ListedIdentities> compareGivenServers() {
    return client.compareGiven(deadline());
  }

  /** Returns the logged warning of an expiry, because the tool has no log. */
  public Optional<String> certificateWarning() {
    return client.certificateWarning();
  }

  private <T> CompletableFuture<T> administer(
      ClientRequest.Action action, Function<ClientResponse, T> result) {
    return client.start(new AdminCall<>(action, result, UnavailableException::new, deadline()));
  }

  private long deadline() {
    return ClientCall.deadlineAfter(timeout);
  }
}
