// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DistantGroupsTest {
  private static final int GROUPS = 9;
  private static final long ROUND_TRIP = Duration.ofSeconds(3).toNanos();
  private static final long ELECTION = Duration.ofSeconds(15).toNanos();
  private static final long REQUEST = Duration.ofSeconds(100).toNanos();

  private final GrayCluster cluster = new GrayCluster(
      2,
      new GrayPlan.Shape(3, GROUPS, GrayPlan.Leaders.SPREAD),
      GrayServer.Setup.DEFAULT.with(RaftConfig.builder()
          .electionTimeout(Duration.ofNanos(ELECTION))
          .requestTimeout(Duration.ofNanos(REQUEST))
          .build()),
      new SimulatedNetwork.Observer() {});

  @Test
  @Tag("slow")
  @DisplayName("idle groups of distant servers come to rest after each server was congested")
  void comeToRest() {
    SafeLogger.redirect(line -> {}, this::play);
  }

  private void play() {
    try (cluster) {
      cluster.start();
      cluster.placeLeaders();
      mendLinks();
      cluster.runFor(REQUEST);
      congestThenWake(0);
      congestThenWake(1, 3);
      congestThenWake(2, 4, 5, 6, 7, 8);
      cluster.runFor(3 * REQUEST);
      List<Long> before = terms();

      cluster.runFor(3 * REQUEST);

      assertThat(terms()).isEqualTo(before);
      assertThat(cluster.probe().areAllReady()).isTrue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void congestThenWake(int group, int... idleGroups) {
    NodeId leader = cluster.probe().leader(group).orElseThrow().self();
    others(leader).forEach(to -> cluster.network().throttle(leader, to, 3_333));
    for (int i = 0; !isReplaced(leader, group); i++) {
      assertThat(i).as("commands until the replacement").isLessThan(80);
      propose(i % 3, group, 20_000);
      cluster.runFor(ELECTION / 10);
    }
    mendLinks();
    cluster.runFor(ELECTION / 2);
    IntStream.of(idleGroups).forEach(idle -> propose(idle % 3, idle, 8));
    cluster.runFor(ELECTION);
  }

  private boolean isReplaced(NodeId leader, int group) {
    return !cluster.probe().leader(group).map(RaftStatus::self).orElse(leader).equals(leader);
  }

  private void propose(int server, int group, int bytes) {
    GrayServer caller = cluster.server(cluster.voters().get(server));
    var _ = caller.node(group).propose(GrayServer.command(bytes, 0));
  }

  private void mendLinks() {
    cluster.network().mend();
    for (NodeId from : cluster.voters()) {
      others(from).forEach(to -> cluster.network().slow(from, to, ROUND_TRIP / 2));
    }
  }

  private List<NodeId> others(NodeId server) {
    return cluster.voters().stream().filter(other -> !other.equals(server)).toList();
  }

  private List<Long> terms() {
    Episode.Probe probe = cluster.probe();
    return IntStream.range(0, GROUPS)
        .mapToObj(
            group -> probe.statuses(group).mapToLong(RaftStatus::term).max().orElseThrow())
        .toList();
  }
}
