// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import io.quorate.RaftException;
import io.quorate.RaftServer;
import io.quorate.examples.bench.engine.ChildJvm;
import io.quorate.model.NodeId;
import io.quorate.structures.ConnectionState;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The structures as a group of three servers, with the default settings. */
record QuorateRegistry(List<Integer> ports, Duration lease) implements Registry {
  private static final String CLUSTER = "fleet";
  private static final long GROUP = 1;

  @Override
  public String classPath() {
    return ChildJvm.CLASS_PATH;
  }

  @Override
  public Server startServer(int number, Path directory) throws IOException {
    Map<NodeId, String> seeds = new TreeMap<>();
    addresses().forEach(address -> seeds.put(NodeId.of("n" + seeds.size()), address));
    RaftServer server = RaftServer.builder()
        .transport(NettyTransport.builder(CLUSTER, NodeId.of("n" + number))
            .listen(addresses().get(number))
            .build())
        .dataDirectory(directory)
        .seeds(seeds)
        .start();
    return new Member(server, Structures.builder().clients().start(server, GROUP));
  }

  @Override
  public Client connect(Consumer<Boolean> isConnected) {
    Structures structures = RemoteStructures.connect(
        CLUSTER, lease, client -> client.servers(addresses()).group(GROUP));
    structures.addConnectionListener(
        state -> isConnected.accept(state == ConnectionState.CONNECTED));
    return new Remote(structures);
  }

  private record Member(RaftServer server, Structures structures) implements Server {
    @Override
    public boolean isReady() {
      return structures.node().health().ready();
    }

    @Override
    public void close() {
      structures.close();
      server.close();
    }
  }

  private record Remote(Structures structures) implements Client {
    @Override
    public void register(String name) {
      structures.map("instances").register(name, name);
    }

    @Override
    public void followInstances(Consumer<String> present, Consumer<String> removed) {
      structures
          .map("instances")
          .addPrefixListener(
              "", (name, state) -> (state.isPresent() ? present : removed).accept(name));
    }

    @Override
    public void followSetting(Consumer<String> listener) {
      structures
          .map("settings")
          .addListener("setting", state -> listener.accept(String.valueOf(state.value())));
    }

    @Override
    public boolean publishSetting(String value) {
      try {
        structures.map("settings").set("setting", value);
        return true;
      } catch (RaftException e) {
        return false;
      }
    }
  }
}
