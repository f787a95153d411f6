// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code status} behind a tunnel to a follower. No other address leads anywhere. */
@Timeout(120)
@Tag("slow")
class OneAddressTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private final String nowhere = TestServers.freeAddress();

  private void start(TestServers servers, List<Long> groups) throws IOException {
    for (String id : IDS) {
      servers.start(
          id,
          groups,
          node -> node.bootstrap(servers.seeds()).attribute("quorate.clients", nowhere));
    }
    for (long group : groups) {
      Steady.elect(List.of(servers.node("n1", group)));
    }
    for (long group : groups) {
      RaftNode<String, Long> follower = servers.node("n2", group);
      Await.until(() -> IDS.stream()
          .map(id -> follower.status().configuration().member(NodeId.of(id)))
          .allMatch(member -> member.attributes().containsValue(nowhere)));
    }
  }

  private static TcpProxy tunnel(TestServers servers) throws IOException {
    return TcpProxy.to(NodeAddress.of(servers.address("n2")).port());
  }

  private static Run await(String addresses, String text, String... args) {
    return Await.value(
        () -> Run.of(TestServers.with(addresses, args)), run -> run.out().contains(text));
  }

  @Test
  void showsTheLeaderAndAllMembers(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.ofGroups(data, "n1", "n2", "n3");
        TcpProxy tunnel = tunnel(servers)) {
      start(servers, List.of(1L, 2L));

      Run one = await(tunnel.address(), "No problems.", "status", "--group", "2");
      assertThat(one.out()).containsPattern("n1 +leader").containsPattern("n3 +follower");
      assertThat(one.err()).contains("does not reach [n1, n3]", "through [n2]");
      assertThat(one.code()).isZero();
      assertThat(await(tunnel.address(), "\"healthy\":true", "status", "--json").out())
          .contains("\"leaderlessGroups\":[]", "\"relayedServers\":[\"n1\",\"n3\"]");
      assertThat(await(tunnel.address(), "No problems.", "status").out())
          .containsPattern("n3 +" + servers.address("n3"));

      servers.stop("n3");
      Run missing = await(tunnel.address(), "leader", "status", "--group", "2");
      assertThat(missing.out()).containsPattern("n3 +\\? ");
      assertThat(missing.code()).isOne();
    }
  }

  @Test
  @Tag("thorough")
  void fetchesSeveralPages(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.ofGroups(data, "n1", "n2", "n3");
        TcpProxy tunnel = tunnel(servers)) {
      start(servers, LongStream.range(0, 70).boxed().toList());

      assertThat(await(tunnel.address(), "No problems.", "status").out())
          .containsPattern("n1 .* yes +70 +70 +0");
    }
  }

  @Test
  void namesALeaderWhoseGivenAddressFails(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.ofGroups(data, "n1", "n2")) {
      servers.start(
          "n1",
          List.of(1L),
          node -> node.bootstrap(servers.seeds()).attribute("quorate.clients", nowhere));
      servers.start("n2", List.of(1L), node -> node.bootstrap(servers.seeds()));
      Steady.elect(List.of(servers.node("n1", 1)));
      String given = servers.address("n2") + "," + nowhere;

      Run all = await(given, "The servers that answer follow n1 in", "status");
      assertThat(all.out()).doesNotContain("No server leads");
      assertThat(all.code()).isOne();
      assertThat(await(given, "follow n1.", "status", "--group", "1").code()).isOne();
    }
  }
}
