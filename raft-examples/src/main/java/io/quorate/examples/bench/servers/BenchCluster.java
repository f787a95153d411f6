// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.examples.bench.engine.Workspace;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The running servers of a cluster on this machine. They use TCP over loopback, even if all run in
 * this JVM. Their data is in a {@link Workspace}.
 *
 * @param <S> type of the servers
 */
public final class BenchCluster<S extends BenchServer> implements AutoCloseable {
  private static final long ELECTION_SECONDS = 20;

  /** Start of a server. */
  public interface Starter<S> {
    /**
     * Starts a server.
     *
     * @param directory directory for the data of this server
     * @param isFirst whether the server starts with a new cluster, and not with stored data
     */
    S start(NodeId id, Path directory, boolean isFirst) throws IOException;
  }

  private final Workspace workspace;
  private final Starter<S> starter;
  private final NavigableMap<NodeId, S> servers = new ConcurrentSkipListMap<>();

  private BenchCluster(Path parent, Starter<S> starter) throws IOException {
    this.starter = starter;
    this.workspace = new Workspace(parent, () -> servers.keySet().forEach(this::stop));
  }

  /** Starts a new cluster that keeps its data in a new directory inside the parent. */
  public static <S extends BenchServer> BenchCluster<S> start(
      Path parent, Collection<NodeId> ids, Starter<S> starter) throws IOException {
    BenchCluster<S> cluster = new BenchCluster<>(parent, starter);
    try {
      for (NodeId id : ids) {
        cluster.start(id, true);
      }
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void start(NodeId id, boolean isFirst) throws IOException {
    workspace.start(() -> {
      servers.put(id, starter.start(id, directory(id), isFirst));
      servers.values().forEach(server -> server.connect(addresses()));
    });
  }

  /** Stops a server like an operator. A server that leads first transfers the leadership. */
  public void stop(NodeId id) {
    S server = servers.remove(id);
    if (server != null) {
      server.close();
    }
  }

  /** Starts a stopped server again with its data. */
  public void restart(NodeId id) throws IOException {
    start(id, false);
  }

  /** Returns the directory for the data of a server. */
  public Path directory(NodeId id) {
    return workspace.directory().resolve(id.value());
  }

  /** Returns the running servers. */
  public Collection<S> servers() {
    return servers.values();
  }

  /** Returns the ids and addresses of the running servers, like a list of seeds. */
  public String addresses() {
    return servers.values().stream()
        .map(server -> server.id() + "=127.0.0.1:" + server.port())
        .collect(Collectors.joining(","));
  }

  /** Returns a running server. */
  public S server(NodeId id) {
    S server = servers.get(id);
    if (server == null) {
      throw new IllegalStateException(id + " is stopped");
    }
    return server;
  }

  /** Waits until one of the servers is the leader, and returns this server. */
  public S leader() throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(ELECTION_SECONDS);
    while (System.nanoTime() - deadline < 0) {
      for (S server : servers.values()) {
        if (server.isLeader()) {
          return server;
        }
      }
      Thread.sleep(1);
    }
    throw new IllegalStateException("no leader was elected within " + ELECTION_SECONDS + " s");
  }

  /** Returns a server that does not lead. */
  public S follower() throws InterruptedException {
    S leader = leader();
    return servers.values().stream()
        .filter(server -> server != leader)
        .findFirst()
        .orElseThrow();
  }

  /** Waits until a server has applied all entries that the leader has applied now. */
  public void awaitCaughtUp(NodeId id) throws InterruptedException {
    long applied = leader().lastApplied();
    while (server(id).lastApplied() < applied) {
      Thread.sleep(1);
    }
  }

  @Override
  public void close() {
    workspace.close();
  }
}
