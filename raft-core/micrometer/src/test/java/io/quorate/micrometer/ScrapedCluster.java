// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import com.sun.net.httpserver.HttpServer;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.model.NodeId;
import io.quorate.testing.ApplicationCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Three servers on real threads, each with the metrics page of the manual. n3 can have faults. */
final class ScrapedCluster implements AutoCloseable {

  final List<RaftNode<Long, Long>> nodes = new ArrayList<>();
  final FaultyStorage disk = FaultyStorage.inMemory();
  final Sum machine = new Sum();
  private final List<HttpServer> pages = new ArrayList<>();
  private final ApplicationCluster<RaftNode<Long, Long>> cluster;

  ScrapedCluster(RaftConfig config) throws IOException {
    cluster = ApplicationCluster.start(3, test -> {
      boolean isLast = test.id().value().equals("n3");
      return test.configure(RaftNode.builder(isLast ? machine : new Sum(), Codec.int64()))
          .storage(isLast ? disk : test.storage())
          .config(config)
          .bootstrap(test.seeds().keySet())
          .start();
    });
    for (NodeId id : cluster.servers()) {
      RaftNode<Long, Long> node = cluster.application(id);
      nodes.add(node);
      pages.add(
          MetricsPage.start(node, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
    }
  }

  List<String> targets() {
    return pages.stream()
        .map(page -> "127.0.0.1:" + page.getAddress().getPort())
        .toList();
  }

  /** Gives the state machines and the disks some work, without waiting for it. */
  void work() {
    var _ = nodes.get(0).propose(1L);
    var _ = nodes.get(2).snapshot();
  }

  @Override
  public void close() {
    machine.gate.complete(null);
    pages.forEach(page -> page.stop(0));
    cluster.close();
  }

  /** Adds numbers, unless it is told to misbehave. */
  static final class Sum implements StateMachine<Long, Long> {
    volatile long factor = 1;
    volatile boolean failsSnapshots;
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      gate.join();
      sum += factor * entry.command();
      return sum;
    }

    @Override
    public long digest() {
      return 2 * sum + 1;
    }

    @Override
    public Capture snapshot() {
      long copy = sum;
      return out -> {
        if (failsSnapshots) {
          throw new IOException("no bucket");
        }
        new DataOutputStream(out).writeLong(copy);
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = new DataInputStream(in).readLong();
    }
  }
}
