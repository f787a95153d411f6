// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.client.FourLetterWordMain;

/** A client of ZooKeeper. It talks to the leader, as a client of Quorate does. */
final class CuratorClient implements Target {
  private static final int LEADER_ATTEMPTS = 900;

  private final CuratorFramework client;
  private final InterProcessMutex lock;
  private int turn;

  CuratorClient(HostSettings settings) throws Exception {
    client = CuratorFrameworkFactory.builder()
        .connectString(awaitLeader(settings))
        .defaultData(new byte[0])
        .ensembleTracker(false)
        .retryPolicy(new RetryOneTime(100))
        .build();
    client.start();
    lock = new InterProcessMutex(client, client.create().forPath("/lock"));
    for (int key = 0; key < StructuresClient.KEYS; key++) {
      client.create().forPath("/key" + key);
    }
  }

  private static String awaitLeader(HostSettings settings) throws Exception {
    for (int attempt = 0; attempt < LEADER_ATTEMPTS; attempt++) {
      int server = attempt % Scenario.SERVERS;
      try {
        if (FourLetterWordMain.send4LetterWord(HostSettings.LOOPBACK, settings.port(server), "srvr")
            .contains("Mode: leader")) {
          return settings.address(server);
        }
      } catch (IOException e) {
        // The server does not listen yet.
      }
      Thread.sleep(100);
    }
    throw new IllegalStateException("ZooKeeper has no leader");
  }

  @Override
  public boolean takesLoad() {
    return true;
  }

  @Override
  public CompletableFuture<?> send(byte[] value) {
    turn = (turn + 1) % StructuresClient.KEYS;
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    try {
      client
          .setData()
          .inBackground((source, event) -> {
            if (event.getResultCode() == 0) {
              result.complete(true);
            } else {
              result.completeExceptionally(new IllegalStateException(event.toString()));
            }
          })
          .forPath("/key" + turn, value);
    } catch (Exception e) {
      result.completeExceptionally(e);
    }
    return result;
  }

  @Override
  public void lockAndUnlock() throws Exception {
    lock.acquire();
    lock.release();
  }
}
