// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.benchmark.engine.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * ZooKeeper with the settings of its sample file, and Curator's recipes. Only the nested classes
 * use these libraries, because the controlling process lacks them.
 *
 * @param peerPorts two further ports for each server
 */
public record ZooKeeperRegistry(
    List<Integer> ports, List<Integer> peerPorts, Duration sessionTimeout) implements Registry {
  @Override
  public String classPath() {
    return System.getProperty("benchmark.peers", "raft-examples/benchmark/peers/target/lib/*")
        + File.pathSeparator
        + ChildJvm.CLASS_PATH;
  }

  @Override
  public Server startServer(int number, Path directory) throws IOException {
    Files.writeString(
        Files.createDirectories(directory).resolve("myid"), Integer.toString(number + 1));
    List<String> lines = new ArrayList<>(List.of(
        "tickTime=2000",
        "initLimit=10",
        "syncLimit=5",
        "admin.enableServer=false",
        // The limit is for each IP address, and all clients have the same one.
        "maxClientCnxns=0",
        "dataDir=" + directory,
        "clientPortAddress=" + LOOPBACK,
        "clientPort=" + ports.get(number)));
    for (int server = 0; server < SERVERS; server++) {
      lines.add("server." + (server + 1) + "=" + LOOPBACK + ":" + peerPorts.get(2 * server) + ":"
          + peerPorts.get(2 * server + 1));
    }
    return new Member(Files.write(directory.resolve("zoo.cfg"), lines), ports.get(number));
  }

  @Override
  public Client connect(Consumer<Boolean> isConnected) {
    return new Remote(this, isConnected);
  }

  private static final class Member implements Server {
    private final int port;

    Member(Path settings, int port) {
      this.port = port;
      new Thread(() -> QuorumPeerMain.main(new String[] {settings.toString()}), "zookeeper")
          .start();
    }

    @Override
    public boolean isReady() {
      try {
        return FourLetterWordMain.send4LetterWord(LOOPBACK, port, "srvr").contains("Mode: ");
      } catch (IOException | X509Exception _) {
        return false;
      }
    }

    /** Leaves the server to end with its process, as {@code zkServer.sh stop} does. */
    @Override
    public void close() {}
  }

  private static final class Remote implements Client {
    private static final String INSTANCES = "/instances";
    private static final String SETTING = "/setting";

    private final CuratorFramework client;

    Remote(ZooKeeperRegistry registry, Consumer<Boolean> isConnected) {
      client = CuratorFrameworkFactory.builder()
          .connectString(String.join(",", registry.addresses()))
          .sessionTimeoutMs((int) registry.sessionTimeout.toMillis())
          .defaultData(new byte[0])
          .ensembleTracker(false)
          .retryPolicy(new ExponentialBackoffRetry(1000, 3))
          .build();
      client
          .getConnectionStateListenable()
          .addListener((source, state) -> isConnected.accept(state.isConnected()));
      client.start();
    }

    @Override
    public void register(String name) {
      new PersistentNode(
              client, CreateMode.EPHEMERAL, false, INSTANCES + "/" + name, name.getBytes(UTF_8))
          .start();
    }

    @Override
    public void followInstances(Consumer<String> present, Consumer<String> removed) {
      CuratorCache cache = CuratorCache.build(client, INSTANCES);
      cache.listenable().addListener((type, before, after) -> {
        String path = (after == null ? before : after).getPath();
        if (!path.equals(INSTANCES)) {
          if (before != null
              && after != null
              && before.getStat().getCzxid() != after.getStat().getCzxid()) {
            removed.accept(path);
          }
          (after == null ? removed : present).accept(path);
        }
      });
      cache.start();
    }

    @Override
    public void followSetting(Consumer<String> listener) {
      CuratorCache cache =
          CuratorCache.build(client, SETTING, CuratorCache.Options.SINGLE_NODE_CACHE);
      cache
          .listenable()
          .addListener(
              (type, before, after) -> listener.accept(new String(after.getData(), UTF_8)));
      cache.start();
    }

    @Override
    public boolean publishSetting(String value) throws Exception {
      try {
        client.create().orSetData().forPath(SETTING, value.getBytes(UTF_8));
        return true;
      } catch (KeeperException _) {
        return false;
      }
    }
  }
}
