// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.Resolving;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import io.quorate.transport.netty.settings.NameResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Servers with names that get other IP addresses. Each answers with the label of its cluster. */
@Timeout(120)
@EnabledOnOs(OS.LINUX) // Other systems have only one loopback address.
class ChangingAddressesTest {
  private static final List<String> IDS = List.of("a", "b", "c");

  private final int port = LoopbackPorts.reserve();
  private final Map<String, String> dns = new ConcurrentHashMap<>();

  /** The names as the client sees them. */
  private final Map<String, String> cache = new ConcurrentHashMap<>();

  private final Map<String, MemoryDisk> disks = new HashMap<>();
  private final Map<String, RaftNode<String, String>> own = new TreeMap<>();
  private final List<RaftNode<String, String>> twins = new ArrayList<>();

  @AfterEach
  void close() {
    Steady.close(own.values());
    Steady.close(twins);
  }

  private NodeAddress nameOf(String id) {
    return new NodeAddress(id + ".test", port);
  }

  private static NameResolver resolver(Map<String, String> names) {
    return host -> List.of(InetAddress.getByName(
        host.endsWith(".test") ? names.getOrDefault(host, "127.0.0.99") : host));
  }

  private RaftNode.Builder<String, String> node(String label, String id, String host) {
    return RaftNode.<String, String>builder(entry -> label, Codec.utf8())
        .clients(Codec.utf8())
        .transport(Resolving.with(resolver(dns), Untimed.transport("cluster", NodeId.of(id)))
            .listen(host + ":" + port)
            .build());
  }

  private void start(String id, String host, List<String> members) throws IOException {
    dns.put(nameOf(id).host(), host);
    cache.putIfAbsent(nameOf(id).host(), host);
    Map<NodeId, String> seeds = new TreeMap<>();
    members.forEach(each -> seeds.put(NodeId.of(each), nameOf(each).toString()));
    own.put(
        id,
        node("own", id, host)
            .storage(MemoryLogStorage.open(disks.computeIfAbsent(id, _ -> new MemoryDisk())))
            .seeds(seeds)
            .start());
  }

  private void startTwin(String host) throws IOException {
    twins.add(node("twin", "a", host)
        .storage(MemoryLogStorage.create())
        .seeds(Map.of(NodeId.of("a"), host + ":" + port))
        .start());
  }

  private UntimedClient client(List<String> given) {
    return new UntimedClient(
        given.stream().map(this::nameOf).toList(),
        Untimed.settings("cluster", settings -> settings.nameResolver = resolver(cache)));
  }

  @Test
  @Tag("thorough")
  void followsARolloutAndReturnsToTheNames() throws IOException {
    for (String id : IDS) {
      start(id, "127.0.0.1" + IDS.indexOf(id), IDS);
    }
    own.values().forEach(node -> node.propose("ready").join());
    try (UntimedClient client = client(IDS)) {
      for (String id : IDS) {
        assertThat(client.propose("x").join().result()).isEqualTo("own");
        requireNonNull(own.get(id)).close();
        startTwin("127.0.0.1" + IDS.indexOf(id));
        start(id, "127.0.0.2" + IDS.indexOf(id), IDS);
        requireNonNull(own.get(id)).propose("ready").join();
      }
      assertThat(client.propose("x").join().result()).isEqualTo("own");

      cache.putAll(dns);
      Await.until(() -> {
        client.propose("x").join();
        return client.<Boolean>ask(servers -> servers.all().size() == IDS.size());
      });
    }
  }

  @Test
  @Tag("slow")
  void waitsWhileItsNameLeadsToAnotherCluster() throws IOException {
    List<String> only = List.of("a");
    start("a", "127.0.0.10", only);
    try (UntimedClient client = client(only)) {
      client.propose("x").join();
      Steady.close(own.values());
      Await.until(
          () -> client.<Boolean>ask(servers -> !servers.link(nameOf("a")).isConnected()));
      startTwin("127.0.0.10");

      var waiting = client.propose("x");
      Await.until(() -> client.<Boolean>ask(
          _ -> client.sender.guard().describeStrangerBesides(Set.of()) != null));
      assertThat(waiting).isNotDone();

      start("a", "127.0.0.20", only);
      cache.putAll(dns);
      assertThat(waiting.join().result()).isEqualTo("own");
    }
  }
}
