// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import io.quorate.Codec;
import io.quorate.RaftException;
import io.quorate.RaftServer;
import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.model.NodeId;
import io.quorate.structures.ConnectionState;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The structures as a group of three servers, with the default settings. */
record QuorateRegistry(
    List<Integer> ports, Duration lease, @Nullable String certificates) implements Registry {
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
    var transport = NettyTransport.builder(CLUSTER, NodeId.of("n" + number))
        .listen(addresses().get(number));
    tlsOf("n" + number).ifPresent(transport::tls);
    RaftServer server = RaftServer.builder()
        .transport(transport.build())
        .dataDirectory(directory)
        .seeds(seeds)
        .start();
    Structures structures = Structures.builder().clients().start(server, GROUP);
    BlockingQueue<String> removed = new LinkedBlockingQueue<>();
    new User(structures).followInstances(name -> {}, removed::add);
    return new Member(server, structures, removed);
  }

  @Override
  public Client connect(Consumer<Boolean> isConnected) {
    Structures structures = RemoteStructures.connect(CLUSTER, lease, client -> {
      client.servers(addresses()).group(GROUP).shareThreadWith(SharedThread.OWNER);
      // With the JDK's TLS, the shared thread could not begin their handshakes in time.
      tlsOf("client").map(Tls::openSsl).ifPresent(client::tls);
    });
    structures.addConnectionListener(
        state -> isConnected.accept(state == ConnectionState.CONNECTED));
    return new User(structures);
  }

  private Optional<Tls> tlsOf(String name) {
    return Optional.ofNullable(certificates).map(parent -> Tls.mutual(Path.of(parent, name)));
  }

  /**
   * The owner of the network thread of all clients in a process, which never connects. Hundreds of
   * such threads would take the cores from the servers on the same machine.
   */
  private static final class SharedThread {
    static final RaftClient<?, ?> OWNER = RaftClient.builder(CLUSTER, Codec.utf8(), Codec.utf8())
        .servers(LOOPBACK + ":1")
        .build();
  }

  private record Member(RaftServer server, Structures structures, BlockingQueue<String> removed)
      implements Server {
    @Override
    public List<String> takeRemoved() {
      List<String> taken = new ArrayList<>();
      removed.drainTo(taken);
      return taken;
    }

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

  private record User(Structures structures) implements Client {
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
      } catch (RaftException _) {
        return false;
      }
    }
  }
}
