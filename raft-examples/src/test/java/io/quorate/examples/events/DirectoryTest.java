// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.UnavailableException;
import io.quorate.examples.CodeBlocks;
import io.quorate.examples.events.Directory.Event;
import io.quorate.examples.events.Directory.Heartbeat;
import io.quorate.examples.events.Directory.Hosts;
import io.quorate.fixtures.Await;
import io.quorate.json.Caller;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedService;
import io.quorate.json.TypedStateMachine;
import io.quorate.json.TypedTests;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of the guide to events, in virtual time and on real threads. */
class DirectoryTest {
  private static final String SOURCES = "src/test/java/io/quorate/examples/events/";

  @Test
  void aMirrorFollowsCommandsAndTimers() {
    try (var cluster = TypedTests.start(3, 42, Directory.SERVICE)) {
      Caller<Directory> directory = TypedTests.caller(cluster);
      var mirror = new HostMirror();
      var following = mirror.follow(directory);
      directory.blocking().call(new Heartbeat("alpha"));
      cluster.runUntil(() -> mirror.hosts.contains("alpha"));
      cluster.runUntil(() -> mirror.hosts.isEmpty());
      following.cancel(false);
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void aRemoteMirrorOutlastsARestartAndASlowReaderDelaysNoCommand(@TempDir Path data)
      throws Exception {
    String address = LoopbackPorts.reserveAddress();
    var mirror = new HostMirror();
    CompletableFuture<Void> following;
    try (var client = Directory.SERVICE
        .clientBuilder("hosts")
        .servers(address)
        .timeout(Await.LIMIT)
        .build()) {
      Caller<Directory> remote = Directory.SERVICE.caller(client);
      following = mirror.follow(remote);
      for (String host : List.of("alpha", "beta")) {
        var machine = Directory.SERVICE.newStateMachine();
        var blocked = new CompletableFuture<Void>();
        var released = new CompletableFuture<Void>();
        try (var node = start(machine, address, data)) {
          var slow = machine
              .caller(node)
              .follow(
                  new Hosts(),
                  Event.class,
                  all -> {
                    blocked.complete(null);
                    released.join();
                  },
                  event -> {});
          Await.until(blocked::isDone);
          remote.call(new Heartbeat(host)).join();
          Await.until(() -> mirror.hosts.contains(host));
          assertThat(slow).isNotDone();
        } finally {
          released.complete(null);
        }
      }
    }
    Await.until(following::isCompletedExceptionally);
  }

  @Test
  @Tag("thorough")
  void aRemoteMirrorFailsWhenAnotherClusterHasReplacedItsOwn(@TempDir Path home) throws Exception {
    String address = LoopbackPorts.reserveAddress();
    var builder = Directory.SERVICE.clientBuilder("hosts").servers(address);
    try (var client = builder.timeout(Duration.ofSeconds(1)).build()) {
      Caller<Directory> remote = Directory.SERVICE.caller(client);
      try (var _ = start(Directory.SERVICE.newStateMachine(), address, home.resolve("old"))) {
        remote.withTimeout(Await.LIMIT).call(new Heartbeat("alpha")).join();
      }
      try (var _ = start(Directory.SERVICE.newStateMachine(), address, home.resolve("new"))) {
        CompletableFuture<Void> following = new HostMirror().follow(remote);
        Await.until(following::isDone);
        assertThat(following.exceptionNow())
            .isInstanceOf(UnavailableException.class)
            .hasMessageContaining("its identity is");
      }
    }
  }

  private static RaftNode<TypedCommand<Directory, ?>, Bytes> start(
      TypedStateMachine<Directory> machine, String address, Path data) throws IOException {
    NodeId self = NodeId.of("n1");
    return machine
        .nodeBuilder()
        .transport(NettyTransport.builder("hosts", self).listen(address).build())
        .dataDirectory(data)
        .seeds(Map.of(self, address))
        .start();
  }

  @Test
  @Tag("slow")
  void existingDataBecomesATypedState(@TempDir Path home) throws Exception {
    Map<String, Instant> oldRows = Map.of("alpha", Instant.MAX);
    var filled = new Directory();
    filled.expiries.putAll(oldRows); // your old code for loading
    var source = TypedService.of(() -> filled, Directory.Command.class, Directory.Question.class);
    Recovery.importState(source.newStateMachine(), home.resolve("state.backup"));

    String address = LoopbackPorts.reserveAddress();
    NodeId self = NodeId.of("n1");
    Path data = home.resolve("data");
    Recovery.restore(home.resolve("state.backup"), data, self, Map.of(self, address));
    var machine = Directory.SERVICE.newStateMachine();
    try (var node = start(machine, address, data)) {
      var hosts = machine.caller(node).withTimeout(Await.LIMIT).query(new Hosts());
      assertThat(hosts.join()).containsExactly("alpha");
    }
  }

  @Test
  void theGuideShowsThisCode() throws IOException {
    StringBuilder code = new StringBuilder();
    for (String name : List.of("Directory", "HostMirror", "DirectoryTest")) {
      code.append(CodeBlocks.codeOf(SOURCES + name + ".java").replace("@Override", ""));
    }
    assertThat(CodeBlocks.shownBy("docs/use/events.md"))
        .hasSizeGreaterThan(2)
        .allSatisfy(block -> assertThat(code).containsIgnoringWhitespaces(block));
  }
}
