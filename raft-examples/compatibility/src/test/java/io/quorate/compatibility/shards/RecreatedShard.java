// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.shards;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Creates a group twice on running servers, and prints the answers that one client gets. */
public final class RecreatedShard {
  private static final int SHARD = 5;
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private RecreatedShard() {}

  /** Takes the number of servers that run the group, and the addresses of all servers. */
  public static void main(String[] args) throws IOException {
    int voters = Integer.parseInt(args[0]);
    List<String> addresses = List.of(args).subList(1, args.length);
    List<RaftServer> servers = new ArrayList<>();
    Map<NodeId, String> seeds = new TreeMap<>();
    try (var client = RaftClient.builder("shop", Codec.utf8(), Codec.utf8())
        .servers(addresses)
        .group(SHARD)
        .build()) {
      for (String address : addresses) {
        NodeId id = NodeId.of("n" + servers.size());
        servers.add(RaftServer.builder()
            .transport(NettyTransport.builder("shop", id).listen(address).build())
            .storage(MemoryLogStorage.create())
            .snapshots(MemorySnapshotStore.create())
            .start());
        if (seeds.size() < voters) {
          seeds.put(id, address);
        }
      }
      for (String label : List.of("first", "second")) {
        List<RaftNode<String, String>> nodes = new ArrayList<>();
        for (RaftServer server : servers.subList(0, voters)) {
          nodes.add(server
              .<String, String>node(SHARD, entry -> label, Codec.utf8())
              .clients(Codec.utf8())
              .seeds(seeds)
              .start());
        }
        nodes.forEach(node -> node.propose("ready", TIMEOUT).join());
        System.out.println(client.propose("order", TIMEOUT).join().result());
        nodes.forEach(RaftNode::close);
        for (RaftServer server : servers.subList(0, voters)) {
          server.delete(SHARD);
        }
      }
    } finally {
      servers.forEach(RaftServer::close);
    }
  }
}
