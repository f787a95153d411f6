// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One call of {@code status} tells what callers get from servers that answer but cannot store. */
@Tag("slow")
class HungDisksTest {
  private final Map<NodeId, String> seeds = new TreeMap<>();
  private final List<FaultyStorage> disks = new ArrayList<>();
  private final List<RaftNode<String, Long>> nodes = new ArrayList<>();

  private void start() throws IOException {
    List.of("n1", "n2", "n3").forEach(id -> seeds.put(NodeId.of(id), TestServers.freeAddress()));
    for (NodeId id : seeds.keySet()) {
      FaultyStorage disk = FaultyStorage.inMemory();
      disks.add(disk);
      nodes.add(RaftNode.builder(new Lengths(), Codec.utf8())
          .transport(NettyTransport.builder("texts", id).listen(seeds.get(id)).build())
          .storage(disk)
          .config(Steady.CONFIG)
          .bootstrap(seeds)
          .start());
    }
    Steady.elect(List.of(nodes.get(0)));
  }

  private String status() {
    return Run.of(
            "status", "--json", "--cluster", "texts", "--server", String.join(",", seeds.values()))
        .out();
  }

  @Test
  @Tag("thorough")
  void theMarginGoesFirstAndThenTheService() throws IOException {
    CompletableFuture<Void> repaired = new CompletableFuture<>();
    try {
      start();
      RaftNode<String, Long> leader = nodes.get(0);
      Await.value(this::status, json -> json.contains("\"serving\":true,\"spare\":1"));

      disks.get(1).duringWrites(repaired::join);
      leader.propose("a").join();
      assertThat(status()).contains("\"serving\":true,\"spare\":0");

      disks.get(2).duringWrites(repaired::join);
      var waiting = leader.propose("b", Await.LIMIT);
      Await.until(() -> leader.status().lastIndex() > leader.status().commitIndex());
      assertThat(status()).contains("\"serving\":false", "texts is not serving");

      repaired.complete(null);
      waiting.join();
      Await.value(this::status, json -> json.contains("\"serving\":true"));
    } finally {
      repaired.complete(null);
      Steady.close(nodes);
    }
  }
}
