// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.text.Release;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class StatusCommandTest {
  @Test
  void showsAllServersAndTheOneThatDoesNotAnswer(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("abc").join();
      Run healthy = servers.awaitOutput("n1 +leader", "status");
      assertThat(healthy.out())
          .containsPattern("SERVER +ROLE +TERM")
          .containsPattern("n[123] +leader +[0-9]+ ")
          .endsWith("No problems." + System.lineSeparator());
      assertThat(healthy.code()).isZero();

      servers.stop("n2");
      servers.stop("n1");
      servers.startHasty("n1");
      servers.node("n1").propose("de").join();
      Run oneMissing = servers.awaitOutput("n2 has not answered", "status");
      assertThat(oneMissing.out())
          .containsPattern("n2 +\\? ")
          .containsPattern("n2 has not answered for .* Start it");
      assertThat(oneMissing.code()).isEqualTo(1);
      assertThat(servers.awaitOutput("n2 has not answered", "status", "--json").out())
          .startsWith("{\"healthy\":false,\"leader\":\"n")
          .containsPattern("\"findings\":\\[.*\\{\"kind\":\"no-answer\",\"server\":\"n2\",")
          .contains("{\"id\":\"n2\",\"address\":\"" + servers.address("n2"));
    }
  }

  @Test
  void learnsTheAddressesForClients(@TempDir Path data) throws IOException {
    Map<NodeId, String> seeds = new TreeMap<>();
    List.of("n1", "n2").forEach(id -> seeds.put(NodeId.of(id), TestServers.freeAddress()));
    String known = TestServers.freeAddress();
    try (RaftNode<String, Long> leader = start("n1", TestServers.freeAddress(), seeds, data);
        RaftNode<String, Long> follower = start("n2", known, seeds, data)) {
      Steady.elect(List.of(leader));
      Run run = Await.value(
          List.of(leader, follower),
          () -> Run.of("status", "--cluster", "texts", "--server", known),
          status -> status.code() == 0);
      assertThat(run.out()).containsPattern("n1 +leader");
      Steady.close(List.of(leader, follower));
    }
  }

  private static RaftNode<String, Long> start(
      String id, String forClients, Map<NodeId, String> seeds, Path data) throws IOException {
    NodeId self = NodeId.of(id);
    return RaftNode.builder(new Lengths(), Codec.utf8())
        .transport(NettyTransport.builder("texts", self)
            .listen(Objects.requireNonNull(seeds.get(self)))
            .clients(forClients)
            .build())
        .dataDirectory(data.resolve(id))
        .config(Steady.CONFIG)
        .bootstrap(seeds)
        .start();
  }

  @Test
  void saysWhyNoServerCanBeAsked() throws IOException {
    String one = TestServers.freeAddress();
    String other = TestServers.freeAddress();
    // A pause of the machine can use up the time of the command before it has tried both servers.
    Run run = Await.value(
        () ->
            Run.of("status", "--cluster", "texts", "--server", one + "," + other, "--timeout", "1"),
        ended -> ended.err().split("refuses connections", -1).length > 2);
    assertThat(run.err().lines())
        .containsExactly(
            "quorate status: no server has carried out the request: tried 2 servers",
            one + " refuses connections",
            other + " refuses connections",
            "Check these addresses, and that the servers run");
    assertThat(run.code()).isEqualTo(1);
  }

  @Test
  void refusesAWrongCommandLineInAFewLines() {
    Run run = Run.of("status", "--server", "localhost");
    assertThat(run.err())
        .contains("--cluster")
        .contains("quorate status --help")
        .hasLineCount(2);
    assertThat(run.code()).isEqualTo(2);
  }

  @Test
  void namesTheRelease(@TempDir Path directory) throws IOException {
    assertThat(Release.NAME).matches("[a-z0-9. ]*\\d");
    assertThat(Run.of("--version").out().strip()).isEqualTo("quorate 0.1 (" + Release.NAME + ")");
    try (TestServers servers = TestServers.start(directory)) {
      assertThat(servers.run("status").out())
          .contains("Release: " + Release.NAME + " on n1, n2, n3");
      assertThat(servers.run("status", "--json").out())
          .contains("\"releases\":{\"n1\":\"" + Release.NAME);
    }
  }

  @Test
  void saysThatNobodyCanAdministerAServer(@TempDir Path data) throws IOException {
    NodeId id = NodeId.of("n1");
    String address = LoopbackPorts.reserveAddress();
    try (var node = RaftNode.builder(new Lengths(1), Codec.utf8())
        .transport(NettyTransport.builder("texts", id).listen(address).build())
        .dataDirectory(data)
        .clients(Codec.int64())
        .seeds(Map.of(id, address))
        .start()) {
      Await.until(() -> node.health().ready());
      assertThat(Run.of("status", "--cluster=texts", "--server=" + address, "--timeout=50s")
              .out())
          .contains("Nobody can administer [n1]", "openAdministration");
    }
  }
}
