// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.route.ConnectionKeeper;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connections and the known servers of a client that makes no calls. */
@Timeout(120)
@Tag("slow")
class IdleClientTest {
  private static final Duration LATER = Duration.ofMinutes(5);

  /** A client whose keeper runs only when the test says so. */
  private static final class Idle implements AutoCloseable {
    final UntimedClient client;
    final RequestSender first;
    final RequestSender second;
    private final ConnectionKeeper keeper;
    volatile boolean hasBacklog;

    Idle(List<NodeAddress> given) {
      client = new UntimedClient(given);
      first = client.sender;
      second = first.withOwnLinks();
      keeper = new ConnectionKeeper(
          first.servers(),
          second.servers(),
          first.newMemberTracker(),
          now -> hasBacklog,
          client.timer);
    }

    void probe(RequestSender lane, NodeAddress server) {
      CompletableFuture<Boolean> answered = new CompletableFuture<>();
      client
          .network
          .loop()
          .execute(() ->
              lane.probe(server, System.nanoTime(), status -> answered.complete(status != null)));
      assertThat(answered.join()).isTrue();
    }

    void checkAfter(Duration time) {
      client
          .network
          .loop()
          .submit(() -> keeper.check(System.nanoTime() + time.toNanos()))
          .syncUninterruptibly();
    }

    List<NodeAddress> connected(RequestSender lane) {
      return client.ask(_ -> lane.servers().all().stream()
          .filter(server -> lane.servers().link(server).isConnected())
          .toList());
    }

    /** Lets time pass until the client prefers this server, and has no other connection. */
    void awaitOnly(NodeAddress server) {
      Await.until(() -> {
        if (connected(first).equals(List.of(server))
            && client.ask(known -> known.current().equals(server))) {
          return true;
        }
        checkAfter(LATER);
        return false;
      });
    }

    @Override
    public void close() {
      client.close();
    }
  }

  @Test
  @DisplayName("one connection remains, and that of the second lane while there is a backlog")
  void oneConnection() throws IOException {
    try (CounterCluster cluster = new CounterCluster()) {
      cluster.start();
      List<NodeAddress> all = List.copyOf(cluster.addresses.values());
      try (Idle idle = new Idle(all)) {
        all.forEach(server -> idle.probe(idle.first, server));
        all.forEach(server -> idle.probe(idle.second, server));
        idle.hasBacklog = true;

        idle.awaitOnly(requireNonNull(cluster.addresses.get(cluster.leader().id())));
        Await.until(() -> idle.connected(idle.second).equals(all.subList(0, 1)));

        idle.hasBacklog = false;
        idle.checkAfter(LATER.multipliedBy(2));
        Await.until(() -> idle.connected(idle.second).isEmpty());
        all.forEach(server -> idle.probe(idle.second, server));
      }
    }
  }

  @Test
  @DisplayName("a connection stays while a request waits on it, or while it is ready for hedging")
  void neededConnections() throws IOException {
    try (ScriptedServers servers = new ScriptedServers();
        Idle idle = new Idle(servers.addresses())) {
      List<NodeAddress> all = servers.addresses();
      all.forEach(server -> idle.probe(idle.second, server));
      servers.b.mode = Mode.SILENT;
      idle.client.network.loop().execute(() -> {
        idle.second.probe(all.get(1), System.nanoTime(), status -> {});
        idle.second.connect(all.get(2), System.nanoTime() + LATER.toNanos());
      });

      idle.checkAfter(LATER);

      Await.until(() -> idle.connected(idle.second).equals(all.subList(1, 3)));
    }
  }

  @Test
  @DisplayName("a client that has never reached its group asks nobody")
  void neverConnected() throws IOException {
    try (ScriptedServers servers = new ScriptedServers();
        Idle idle = new Idle(servers.addresses())) {
      idle.checkAfter(LATER);
      idle.probe(idle.first, servers.addresses().get(0));

      assertThat(servers.a.statusRequests).hasValue(1);
    }
  }

  @ParameterizedTest(name = "the old server stops: {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName("an idle client follows its cluster to a server that it was not given")
  void follows(boolean stops) throws IOException {
    try (CounterCluster cluster = new CounterCluster()) {
      cluster.start();
      NodeId fresh = cluster.startWaiting();
      NodeAddress freshAddress = requireNonNull(cluster.addresses.get(fresh));
      var old = cluster.leader();
      NodeAddress oldAddress = requireNonNull(cluster.addresses.get(old.id()));
      try (Idle idle = new Idle(List.of(oldAddress));
          var operator = cluster.client(old.id())) {
        idle.probe(idle.first, oldAddress);
        idle.checkAfter(LATER);
        Await.until(() -> idle.client.ask(known -> known.all().size() == 3));

        operator
            .change(change -> change.addVoter(fresh, freshAddress.toString()))
            .join();
        operator.transferLeadership(fresh).join();
        requireNonNull(cluster.nodes.get(fresh))
            .change(change -> change.remove(old.id()))
            .join();
        if (stops) {
          old.close();
        }

        idle.awaitOnly(freshAddress);
      }
    }
  }

  @Test
  @DisplayName("an idle client does not adopt another cluster that takes over its address")
  void keepsIdentity() throws IOException {
    try (CounterCluster cluster = new CounterCluster()) {
      NodeId id = NodeId.of("a");
      cluster.config = Steady.ALONE;
      cluster.prepare(id);
      NodeAddress address = requireNonNull(cluster.addresses.get(id));
      try (Idle idle = new Idle(List.of(address))) {
        try (var own = cluster.builder(id).seeds(Map.of(id, address.toString())).start()) {
          own.propose(1L).join();
          idle.probe(idle.first, address);
        }
        cluster.prepare(id);
        cluster.addresses.put(id, address);
        try (var other =
            cluster.builder(id).seeds(Map.of(id, address.toString())).start()) {
          other.propose(1L).join();
          Await.until(() -> idle.connected(idle.first).isEmpty());
          long before = System.nanoTime();

          idle.checkAfter(LATER);

          Await.until(() -> idle.client.ask(known ->
              known.hasAnsweredSince(address, before) && known.link(address).isIdle()));
          // The search for a route follows the tracker's answers with probes of its own.
          idle.client
              .network
              .loop()
              .execute(() -> idle.first.probe(address, System.nanoTime(), status -> {}));
          Await.until(() -> idle.client.ask(known -> known.link(address).isIdle()));
          assertThat(idle.client.<String>ask(
                  _ -> idle.first.guard().describeStrangerBesides(Set.of())))
              .contains("another cluster");
        }
      }
    }
  }

  @Test
  @DisplayName("the questions of an idle client wake no quiescent group")
  void quiescence(@TempDir Path directory) throws IOException {
    List<NodeAddress> addresses = List.of(FreePorts.next(), FreePorts.next());
    Map<NodeId, String> seeds = Map.of(
        NodeId.of("a"),
        addresses.get(0).toString(),
        NodeId.of("b"),
        addresses.get(1).toString());
    AtomicInteger quietPolls = new AtomicInteger();
    List<RaftServer> servers = new ArrayList<>();
    List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    try (Idle idle = new Idle(addresses)) {
      for (var seed : seeds.entrySet()) {
        Transport real =
            Untimed.transport("cluster", seed.getKey()).listen(seed.getValue()).build();
        servers.add(
            0,
            RaftServer.builder()
                .transport(onAppend(real, () -> quietPolls.set(0)))
                .dataDirectory(directory.resolve(seed.getKey().value()))
                .seeds(seeds)
                .start());
        nodes.add(servers
            .get(0)
            .node(0, new CounterCluster.Counter(), Codec.int64())
            .clients(Codec.int64())
            .start());
      }
      Await.until(nodes, () -> nodes.stream().allMatch(node -> node.health().ready()));
      idle.probe(idle.first, addresses.get(0));

      Await.until(() -> {
        long before = System.nanoTime();
        idle.checkAfter(LATER);
        // A group that is awake sends a heartbeat at least in every second poll.
        Await.until(() -> System.nanoTime() - before > 50_000_000);
        return idle.client.ask(known -> known.hasAnsweredSince(known.current(), before))
            && quietPolls.incrementAndGet() >= 10;
      });
    } finally {
      servers.forEach(RaftServer::close);
    }
  }

  private static Transport onAppend(Transport real, Runnable action) {
    return (Transport) Proxy.newProxyInstance(
        Transport.class.getClassLoader(),
        new Class<?>[] {Transport.class},
        (proxy, method, arguments) -> {
          if (method.getName().equals("send")
              && ((List<?>) arguments[0]).stream().anyMatch(AppendEntries.class::isInstance)) {
            action.run();
          }
          return method.invoke(real, arguments);
        });
  }

  @Test
  @DisplayName("clients that have filled a server during a fault make room for a new one")
  void makesRoom() throws IOException {
    List<RaftClient<String, String>> clients = new ArrayList<>();
    try (ScriptedServers servers = new ScriptedServers(10)) {
      // Clients get 8 of the 10 connections.
      for (int i = 0; i < 8; i++) {
        clients.add(servers.client().build());
        servers.a.mode = Mode.SLOW;
        int before = servers.b.statusRequests.get();
        var late = clients.get(i).query(ScriptedServers.NAME, "");
        Await.until(() -> servers.b.statusRequests.get() > before);
        Await.until(() -> {
          servers.a.answerHeld();
          return late.isDone();
        });
      }

      try (var fresh = RaftClient.builder("cluster", Codec.utf8(), Codec.utf8())
          .servers(servers.addresses().get(1).toString())
          .timeout(Await.LIMIT)
          .build()) {
        assertThat(fresh.query(ScriptedServers.NAME, "").join()).isEqualTo("b");
      }
    } finally {
      clients.forEach(RaftClient::close);
    }
  }
}
