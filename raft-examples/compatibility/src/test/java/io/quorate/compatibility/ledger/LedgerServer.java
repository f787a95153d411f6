// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.ledger;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A server that also proposes commands all the time. */
public final class LedgerServer {
  public static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofSeconds(1))
      .requestTimeout(Console.TIMEOUT)
      .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder()
          .trailingEntries(0)
          .chunkBytes(512)
          .build())
      .build();

  /** The settings for a state whose snapshot would have thousands of the small chunks. */
  public static final RaftConfig LARGE_CHUNKS = CONFIG.toBuilder()
      .snapshots(CONFIG.snapshots().toBuilder().chunkBytes(16 << 10).build())
      .build();

  private final List<Ledger> ledgers = new ArrayList<>();
  private final List<RaftNode<String, Long>> nodes = new ArrayList<>();

  /** A way to start further groups. */
  public interface Extension {
    Console.Operations start(RaftServer server) throws IOException;
  }

  private LedgerServer() {}

  /** Takes the name of the writer, the number of groups, all addresses, and the own id. */
  public static void serve(String[] args, Extension extension) throws IOException {
    int groups = Integer.parseInt(args[1]);
    Map<NodeId, String> seeds = new TreeMap<>();
    for (String address : args[2].split(",", -1)) {
      seeds.put(NodeId.of("n" + (seeds.size() + 1)), address);
    }
    NodeId self = NodeId.of(args[3]);
    NettyTransport transport = Console.transport(self, seeds.getOrDefault(self, ""));
    Path data = Path.of(self.value());
    LedgerServer process = new LedgerServer();
    try (RaftServer server = RaftServer.builder()
        .openAdministration(true)
        .config(CONFIG)
        .transport(transport)
        .dataDirectory(data)
        .seeds(seeds)
        .start()) {
      for (int group = 0; group < groups; group++) {
        Ledger ledger = new Ledger();
        process.start(args[0], ledger, server.node(group, ledger, Codec.utf8()));
      }
      Console.serve(groups, process::run, extension.start(server));
    }
  }

  private void start(String writer, Ledger ledger, RaftNode.Builder<String, Long> builder)
      throws IOException {
    RaftNode<String, Long> node = builder
        .attribute("writer", writer)
        .clients(Codec.int64())
        .query(Ledger.CONTENT, ledger::content)
        .changes()
        .start();
    Console.startLoad(writer, nodes.size(), Console.PAUSE, node::propose);
    ledgers.add(ledger);
    nodes.add(node);
  }

  private Object run(String operation, int group, List<String> arguments) {
    RaftNode<String, Long> node = nodes.get(group);
    Ledger ledger = ledgers.get(group);
    NodeId other = arguments.isEmpty() ? node.id() : NodeId.of(arguments.get(0));
    return switch (operation) {
      case "content" -> node.read(ledger::content).join();
      case "restored" -> node.read(ledger::restored).join();
      case "rush" -> {
        Console.startLoad("rush", group, Duration.ZERO, node::propose);
        yield "started";
      }
      case "fail" -> node.propose(Ledger.BAD).join();
      case "snapshot" -> node.snapshot().join().lastIncluded();
      case "transfer" -> node.transferLeadership(other).join();
      case "demote" -> node.change(change -> change.demote(other)).join().learners();
      case "promote" -> node.change(change -> change.promote(other)).join().learners();
      case "writer" ->
        node.status().configuration().member(other).attributes().getOrDefault("writer", "");
      default -> throw new IllegalArgumentException(operation);
    };
  }
}
