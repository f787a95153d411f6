// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects one {@link Overview} after the other, without waiting for silent servers. Used by one
 * thread, but not the event loop.
 */
public final class LiveOverview {
  private final OverviewRound.Servers servers;
  private final RecentAnswers answers;
  private final List<NodeAddress> given;
  private final @Nullable GroupId only;

  /**
   * Creates an object that has asked nobody yet.
   *
   * @param servers connections that any thread may use
   * @param only the one group to ask about, or null for all
   */
  public LiveOverview(
      OverviewRound.Servers servers, List<NodeAddress> given, @Nullable GroupId only) {
    this.servers = servers;
    this.answers =
        new RecentAnswers(servers, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    this.given = List.copyOf(given);
    this.only = only;
  }

  /** Returns the connections, for further questions from any thread. */
  public OverviewRound.Servers servers() {
    return servers;
  }

  /**
   * Asks all servers. The overview has no groups if none answers.
   *
   * @param known configurations whose members are asked even if no given server answers
   */
  public RelayRound.Result next(List<ClusterConfiguration> known) throws InterruptedException {
    Map<NodeId, Set<String>> members = new TreeMap<>();
    known.forEach(configuration -> OverviewRound.addMembers(configuration, members));
    answers.beginRound();
    Overview direct = answers.await(OverviewRound.start(answers, given, members, only));
    return answers.await(RelayRound.start(answers, direct, only));
  }
}
