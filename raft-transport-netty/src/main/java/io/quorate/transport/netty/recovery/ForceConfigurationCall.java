// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.recovery;

import io.quorate.MembershipChangeException;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest.ForceConfiguration;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.OfferFork;
import io.quorate.client.ClientResponse;
import io.quorate.client.ForcedConfigurationCandidate;
import io.quorate.concurrent.RequestFuture;
import io.quorate.concurrent.Waits;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.client.AdminCall;
import io.quorate.transport.netty.client.ClientCall;
import io.quorate.transport.netty.client.RunningClient;
import io.quorate.transport.netty.threads.NetworkThread;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * A configuration that an operator forces on a running cluster, because its majority is lost. The
 * client looks at all servers that it can reach. Then it sends the request to one of the named
 * servers only: to the one whose log contains all that the others have.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
public final class ForceConfigurationCall {
  private final RunningClient client;
  private final TreeSet<NodeId> voters;
  private final Duration timeout;

  /**
   * Creates a request that has not begun.
   *
   * @param voters servers that become the only members
   * @param timeout longest time for each step
   */
  public ForceConfigurationCall(RunningClient client, Collection<NodeId> voters, Duration timeout) {
    this.client = client;
    this.voters = new TreeSet<>(voters);
    this.timeout = timeout;
    if (voters.isEmpty()) {
      throw new IllegalArgumentException("name at least one server that remains");
    }
  }

  public CompletableFuture<ClusterConfiguration> start() {
    CompletableFuture<ClusterConfiguration> result = new RequestFuture<>(NetworkThread::isCurrent);
    CompletableFuture<?> _ = run().whenComplete((forced, failure) -> {
      if (failure == null) {
        result.complete(forced);
      } else {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : null;
        result.completeExceptionally(cause == null ? failure : cause);
      }
    });
    return result;
  }

  private CompletableFuture<ClusterConfiguration> run() {
    return client.reports(voters, ClientCall.deadlineAfter(timeout)).thenCompose(reports -> {
      Set<NodeId> running = running(reports);
      return candidates(running).thenCompose(candidates -> {
        Map.Entry<NodeId, ForcedConfigurationCandidate> best = choose(candidates);
        return ask(
            new ForceConfiguration(
                best.getKey(), best.getValue().last(), List.copyOf(voters), List.copyOf(running)),
            response -> ClusterConfiguration.fromBytes(response.content()));
      });
    });
  }

  /**
   * Returns the servers that run and can vote.
   *
   * @throws MembershipChangeException if a server has a leader, or if a named one does not answer
   */
  private Set<NodeId> running(List<ServerReport> reports) {
    Set<NodeId> running = new TreeSet<>();
    TreeSet<NodeId> missing = new TreeSet<>(voters);
    for (ServerReport report : reports) {
      RaftStatus status = report.status();
      missing.remove(status.self());
      if (status.leader() != null) {
        throw new MembershipChangeException(status.self() + " has the leader " + status.leader()
            + ", so there is a majority. If " + status.leader()
            + " is lost, repeat the request in a few seconds. If the cluster must go on without "
            + status.self() + ", stop " + status.self() + " first");
      }
      boolean hasVote = status.lastIndex() > 0 && !status.lostDisk() && !status.removed();
      if (hasVote && status.stopReason() == null) {
        running.add(status.self());
      }
    }
    if (!missing.isEmpty()) {
      throw new MembershipChangeException(
          missing.first() + " does not answer. Start it, or name only servers that run");
    }
    return running;
  }

  /** Asks the named servers and all others that run for the ends of their logs. */
  private CompletableFuture<Map<NodeId, ForcedConfigurationCandidate>> candidates(
      Set<NodeId> running) {
    Set<NodeId> servers = new TreeSet<>(running);
    servers.addAll(voters);
    Map<NodeId, CompletableFuture<ForcedConfigurationCandidate>> answers = new TreeMap<>();
    servers.forEach(server ->
        answers.put(server, ask(new OfferFork(server), ForcedConfigurationCandidate::of)));
    return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> {
          Map<NodeId, ForcedConfigurationCandidate> candidates = new TreeMap<>();
          answers.forEach((server, answer) -> candidates.put(server, Waits.join(answer)));
          return candidates;
        });
  }

  /**
   * Returns the named server on which to force the configuration.
   *
   * @throws MembershipChangeException if another server may have writes that this one lacks, or if
   *     a named server could not follow it
   */
  private Map.Entry<NodeId, ForcedConfigurationCandidate> choose(
      Map<NodeId, ForcedConfigurationCandidate> candidates) {
    Map.Entry<NodeId, ForcedConfigurationCandidate> best = candidates.entrySet().stream()
        .filter(candidate -> voters.contains(candidate.getKey()))
        .reduce((one, other) -> other.getValue().isBetterThan(one.getValue()) ? other : one)
        .orElseThrow();
    candidates.forEach((server, candidate) -> {
      if (voters.contains(server) && !best.getValue().isOpenTo(candidate)) {
        throw new MembershipChangeException(best.getKey() + " and " + server
            + " follow different logs, because a configuration was forced before. Name only servers"
            + " with the same log");
      }
      if (!voters.contains(server) && candidate.hasMoreThan(best.getValue())) {
        throw new MembershipChangeException(
            server + " runs, and may have writes that " + voters + " lack. Name " + server
                + " too. If the cluster must go on without it, stop it first");
      }
    });
    return best;
  }

  private <T> CompletableFuture<T> ask(OfServer request, Function<ClientResponse, T> result) {
    return client.start(new AdminCall<>(
        request, result, MembershipChangeException::new, ClientCall.deadlineAfter(timeout)));
  }
}
