// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.blocking;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.fixtures.Steady;
import io.quorate.json.Caller;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The servers of a {@link Tally} on loopback, and a client. */
final class TallyCluster implements AutoCloseable {
  final RaftClient<TypedCommand<Tally, ?>, Bytes> client;

  private final Map<RaftNode<TypedCommand<Tally, ?>, Bytes>, Caller<Tally>> callers =
      new LinkedHashMap<>();

  TallyCluster(int size, RaftConfig config, Path data) throws IOException {
    Map<NodeId, String> seeds = new TreeMap<>();
    for (int i = 1; i <= size; i++) {
      seeds.put(NodeId.of("n" + i), LoopbackPorts.reserveAddress());
    }
    for (var seed : seeds.entrySet()) {
      var machine = Tally.SERVICE.newStateMachine();
      var node = machine
          .nodeBuilder()
          .transport(NettyTransport.builder("tally", seed.getKey())
              .listen(seed.getValue())
              .build())
          .dataDirectory(data.resolve(seed.getKey().value()))
          .seeds(seeds)
          .config(config)
          .start();
      callers.put(node, machine.caller(node));
    }
    client = Tally.SERVICE
        .clientBuilder("tally")
        .servers(List.copyOf(seeds.values()))
        .timeout(config.requestTimeout())
        .build();
  }

  List<RaftNode<TypedCommand<Tally, ?>, Bytes>> nodes() {
    return List.copyOf(callers.keySet());
  }

  Caller<Tally> callerOn(RaftNode<TypedCommand<Tally, ?>, Bytes> node) {
    return Objects.requireNonNull(callers.get(node));
  }

  Caller<Tally> remoteCaller() {
    return Tally.SERVICE.caller(client);
  }

  @Override
  public void close() {
    client.close();
    Steady.close(nodes());
  }
}
