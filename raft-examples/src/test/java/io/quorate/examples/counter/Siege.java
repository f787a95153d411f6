// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftStatus;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Hostile peers that attack the servers of a cluster, each again and again until the end. */
final class Siege {
  /** Number of additions that must succeed during each attack. */
  private static final int ADDS = 100;

  /** Far more elections than a test can cause without a forged term. */
  private static final long MAX_TERM = 100;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ServerProcesses servers;
  private final List<NodeId> members;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<HostilePeer> peers = ConcurrentHashMap.newKeySet();
  private volatile boolean over;

  /** Behaviour of a peer on a new connection. */
  interface Attack {
    /** Returns after the server has read everything, or fails when it closes the connection. */
    void run(HostilePeer peer) throws IOException, InterruptedException;
  }

  Siege(ServerProcesses servers) {
    this.servers = servers;
    this.members = LocalCluster.SEEDS;
  }

  NodeAddress address(NodeId server) {
    return NodeAddress.of(servers.cluster().address(server));
  }

  /** Waits until all servers know the cluster's number. Before that they hear everybody. */
  void awaitNumber() throws IOException, InterruptedException {
    for (NodeId server : members) {
      while (!HostilePeer.knowsNumber(server, address(server))) {
        Thread.sleep(20);
      }
    }
  }

  /** Has this number of peers attack each server while a client adds numbers. */
  void withstand(String name, int peersOfEach, Function<NodeId, Attack> attackOn)
      throws IOException, InterruptedException {
    withstand(name, server -> Collections.nCopies(peersOfEach, attackOn.apply(server)));
  }

  /** Has a peer for each of these attacks on each server while a client adds numbers. */
  void withstand(String name, Function<NodeId, List<Attack>> attacksOn)
      throws IOException, InterruptedException {
    System.out.println("attack: " + name);
    servers.startLoad();
    List<CountDownLatch> begun = new ArrayList<>();
    for (NodeId server : members) {
      for (Attack attack : attacksOn.apply(server)) {
        CountDownLatch connected = new CountDownLatch(1);
        begun.add(connected);
        begin(server, peer -> {
          connected.countDown();
          attack.run(peer);
        });
      }
    }
    for (CountDownLatch connected : begun) {
      connected.await();
    }
    servers.awaitAdditions(ADDS);
    end();
    requireUnharmed();
  }

  /** Returns the attack of a peer that sends all this at once, whatever the server answers. */
  static Attack saying(byte[]... words) {
    byte[] all = HostilePeer.joined(words);
    return peer -> {
      peer.send(all);
      peer.finish();
    };
  }

  /** Has one more peer attack this server. */
  void begin(NodeId server, Attack attack) {
    threads.execute(() -> {
      while (!over) {
        try (HostilePeer peer = new HostilePeer(address(server))) {
          run(attack, peer);
        } catch (IOException _) {
          // The server has closed the connection, as it should.
        } catch (InterruptedException _) {
          return;
        }
        // Peers that connect without a pause would only take the processors from the servers.
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    });
  }

  private void run(Attack attack, HostilePeer peer) throws IOException, InterruptedException {
    peers.add(peer);
    try {
      if (!over) { // Otherwise the end has missed this peer, and nobody would close it.
        attack.run(peer);
      }
    } finally {
      peers.remove(peer);
    }
  }

  /** Ends all attacks. */
  void end() throws IOException, InterruptedException {
    over = true;
    threads.shutdownNow();
    for (HostilePeer peer : peers) {
      peer.close();
    }
    assertThat(threads.awaitTermination(Long.MAX_VALUE, TimeUnit.SECONDS)).isTrue();
  }

  /**
   * Checks that the cluster serves, has lost nothing and contains nothing else, and that it has the
   * same members and enough memory. The load must be running, and ends.
   */
  void requireUnharmed() throws IOException {
    servers.awaitAdditions(ADDS / 10);
    servers.endLoadAndCheck();
    for (NodeId member : members) {
      RaftStatus status = servers.status(member);
      assertThat(status.term()).isLessThan(MAX_TERM);
      assertThat(status.configuration().members()).isEqualTo(members);
      assertThat(servers.log(member)).doesNotContain("OutOfMemoryError");
    }
  }
}
