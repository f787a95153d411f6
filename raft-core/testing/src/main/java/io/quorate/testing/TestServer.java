// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.model.NodeId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import io.quorate.testing.application.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The environment of one start of a server in an {@link ApplicationCluster}. It takes the place of
 * the addresses, the transport and the data directory that the application has in production.
 *
 * <p>Start one server with it: by {@link #builder} for several groups, by {@link #configure} for a
 * single node, or by passing the parts to your own code.
 */
public final class TestServer {
  private static final RaftConfig CONFIG =
      RaftConfig.builder().electionTimeout(Duration.ofMillis(300)).build();

  private final ServerProcess<?> process;
  private final Map<NodeId, String> seeds;
  private final Supplier<Path> directory;

  TestServer(ServerProcess<?> process, Map<NodeId, String> seeds, Supplier<Path> directory) {
    this.process = process;
    this.seeds = seeds;
    this.directory = directory;
  }

  /** Returns the id of this server. */
  public NodeId id() {
    return transport().self();
  }

  /**
   * Returns a builder that has the transport, the storage, the snapshots, the seeds and the
   * settings. Set no {@code dataDirectory}, because the storage takes its place.
   */
  public RaftServer.Builder builder() {
    return RaftServer.builder()
        .transport(transport())
        .storage(storage())
        .snapshots(snapshots())
        .seeds(seeds)
        .config(CONFIG);
  }

  /** Gives the builder of a single node what {@link #builder} has, and returns it. */
  public <C, R> RaftNode.Builder<C, R> configure(RaftNode.Builder<C, R> node) {
    return node.transport(transport())
        .storage(storage())
        .snapshots(snapshots())
        .seeds(seeds)
        .config(CONFIG);
  }

  /** Returns the transport. Do not wrap it, because the cluster finds your nodes through it. */
  public Transport transport() {
    return process.transport();
  }

  /** Returns the log, which is in memory and survives a crash. */
  public LogStorage storage() {
    return process.storage();
  }

  /** Returns the store for snapshots, which is in memory and survives a crash. */
  public SnapshotStore snapshots() {
    return process.snapshots();
  }

  /** Returns all servers with their addresses. */
  public Map<NodeId, String> seeds() {
    return seeds;
  }

  /** Returns the default settings, but with an election timeout of 300 ms. */
  public RaftConfig config() {
    return CONFIG;
  }

  /**
   * Returns a temporary directory for your own files, such as a database. It survives a crash, and
   * is deleted when the server is wiped or the cluster is closed.
   *
   * <p>A crash does not cut these files off, so they keep what the application writes while it is
   * closed. {@link TestCluster#startOnDisk} tests a database against power failures.
   */
  public Path directory() {
    return directory.get();
  }
}
