// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import java.io.IOException;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.client.FourLetterWordMain;

/** The recipes of Curator. A read asks only the connected server, so it is not linearizable. */
record CuratorCoordination(CuratorFramework client) implements Coordination {
  private static final String HOST = "127.0.0.1";

  /** Connects to the leader, as a client of Quorate does. */
  static Coordination connect(List<Integer> ports) throws Exception {
    int leader = Processes.retry(() -> {
      int port = ports.get(Callers.any(ports.size()));
      if (!FourLetterWordMain.send4LetterWord(HOST, port, "srvr").contains("Mode: leader")) {
        throw new IOException("ZooKeeper has no leader");
      }
      return port;
    });
    CuratorFramework client = CuratorFrameworkFactory.builder()
        .connectString(HOST + ":" + leader)
        .defaultData(new byte[0])
        .ensembleTracker(false)
        .retryPolicy(new RetryOneTime(100))
        .build();
    client.start();
    return new CuratorCoordination(client);
  }

  @Override
  public void lockAndUnlock(String name) throws Exception {
    InterProcessMutex lock = new InterProcessMutex(client, name);
    lock.acquire();
    lock.release();
  }

  @Override
  public void leadAndResign(String name) throws Exception {
    try (LeaderLatch latch = new LeaderLatch(client, name)) {
      latch.start();
      latch.await();
    }
  }

  @Override
  public void increment(String name) throws Exception {
    if (!new DistributedAtomicLong(client, name, new RetryOneTime(1))
        .increment()
        .succeeded()) {
      throw new IllegalStateException("another caller has changed " + name);
    }
  }

  @Override
  public void create(String key, byte[] value) throws Exception {
    client.create().forPath(key, value);
  }

  @Override
  public void put(String key, byte[] value) throws Exception {
    client.setData().forPath(key, value);
  }

  @Override
  public int get(String key) throws Exception {
    return client.getData().forPath(key).length;
  }
}
