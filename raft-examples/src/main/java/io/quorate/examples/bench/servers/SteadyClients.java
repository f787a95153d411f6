// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

/** Clients that propose commands until they are closed. Each client follows the leader. */
public final class SteadyClients implements AutoCloseable {
  private static final int CLIENTS = 8;
  private static final Bytes COMMAND = Bytes.wrap(new byte[256]);

  private final BenchCluster<LocalServer> cluster;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicLong lastAcknowledged = new AtomicLong(System.nanoTime());
  private final AtomicLong longestGap = new AtomicLong();
  private volatile boolean closed;

  /** Starts the clients. */
  public SteadyClients(BenchCluster<LocalServer> cluster) {
    this.cluster = cluster;
    for (int i = 0; i < CLIENTS; i++) {
      Thread thread = new Thread(this::propose, "client-" + i);
      thread.start();
      threads.add(thread);
    }
  }

  /** Returns the longest time without an acknowledged command since the last reset. */
  public long longestGapMillis() {
    return longestGap.get() / 1_000_000;
  }

  public void resetLongestGap() {
    longestGap.set(0);
  }

  private void propose() {
    NodeId target = ClusterSettings.DEFAULT.ids().get(0);
    while (!closed) {
      try {
        cluster.server(target).node().propose(COMMAND).join();
        long now = System.nanoTime();
        longestGap.accumulateAndGet(now - lastAcknowledged.getAndSet(now), Math::max);
      } catch (CompletionException | IllegalStateException e) {
        pause();
        target = next(target);
      }
    }
  }

  private static NodeId next(NodeId target) {
    List<NodeId> ids = ClusterSettings.DEFAULT.ids();
    return ids.get((ids.indexOf(target) + 1) % ids.size());
  }

  private static void pause() {
    try {
      Thread.sleep(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops the clients and waits for their last commands. */
  @Override
  public void close() {
    closed = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
