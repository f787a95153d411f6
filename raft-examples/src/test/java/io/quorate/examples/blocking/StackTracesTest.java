// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.blocking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.NodeStoppedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.json.TypedTests;
import io.quorate.model.NodeId;
import io.quorate.sqlite.SqliteStateMachine;
import io.quorate.structures.FencedLock;
import io.quorate.structures.LimitExceededException;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exception of a blocking method shows its caller, wherever the failure has come from. */
@Tag("slow")
class StackTracesTest {
  private static final NodeId SELF = NodeId.of("n1");

  @TempDir
  private Path data;

  private static final class EmptyDatabase extends SqliteStateMachine<String, String> {
    EmptyDatabase(Path directory) throws IOException {
      super(directory);
    }

    @Override
    protected String apply(Connection db, Entry<String> entry) {
      return "";
    }

    @Override
    protected String onViolation(String command, SQLException violation) {
      return "";
    }
  }

  private static void assertShowsCaller(Class<? extends Throwable> type, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOf(type)
        .satisfies(failure -> assertThat(failure.getStackTrace())
            .anyMatch(frame -> frame.getMethodName().equals("assertShowsCaller")));
  }

  private static NettyTransport transport() {
    return NettyTransport.builder("traces", SELF).listen("127.0.0.1:0").build();
  }

  @Test
  void ofANodeAndItsDatabase() throws Exception {
    var database = new EmptyDatabase(data.resolve("state"));
    var node = RaftNode.builder(database, Codec.utf8())
        .transport(transport())
        .dataDirectory(data.resolve("raft"))
        .bootstrap(List.of(SELF))
        .start();
    node.close();
    assertShowsCaller(NodeStoppedException.class, node::awaitReady);
    assertShowsCaller(NodeStoppedException.class, () -> node.awaitReady(Await.LIMIT));
    assertShowsCaller(NodeStoppedException.class, () -> database.read(_ -> true));
  }

  @Test
  void ofAStartOnAPortInUse() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + taken.getLocalPort();
      var builder = Tally.SERVICE
          .newStateMachine()
          .nodeBuilder()
          .transport(NettyTransport.builder("traces", SELF).listen(address).build())
          .dataDirectory(data)
          .bootstrap(List.of(SELF));
      assertShowsCaller(IOException.class, builder::start);
    }
  }

  @Test
  void ofAServerAndItsStructures() throws Exception {
    RaftServer server =
        RaftServer.builder().transport(transport()).dataDirectory(data).start();
    try (server;
        Structures structures = Structures.builder()
            .lease(Await.LIMIT)
            .maxLockRequests(1)
            .start(server, 1, node -> node.config(Steady.ALONE).bootstrap(List.of(SELF)))) {
      FencedLock lock = structures.lock("first");
      lock.lock();
      assertShowsCaller(LimitExceededException.class, structures.lock("second")::lock);
      assertShowsCaller(LimitExceededException.class, structures::processLease);

      structures.node().close();
      assertShowsCaller(NodeStoppedException.class, () -> structures.map("map").get("key"));
      assertShowsCaller(NodeStoppedException.class, structures.lock("third")::tryLock);
      assertShowsCaller(OutcomeUnknownException.class, lock::unlock);
    }
    assertShowsCaller(NodeStoppedException.class, server::awaitReady);
  }

  @Test
  void ofClientsWithoutServers() {
    String unused = LoopbackPorts.reserveAddress();
    Duration timeout = Duration.ofMillis(50);
    try (var client = Tally.SERVICE
            .clientBuilder("traces")
            .servers(unused)
            .timeout(timeout)
            .build();
        Structures structures = RemoteStructures.connect(
            "traces", builder -> builder.servers(unused).timeout(timeout))) {
      var tally = Tally.SERVICE.caller(client).blocking();
      assertShowsCaller(UnavailableException.class, () -> tally.query(new Tally.Sum()));
      assertShowsCaller(
          UnavailableException.class, () -> structures.counter("counter").get());
    }
  }

  @Test
  void ofATestCluster() {
    try (var cluster = TypedTests.start(1, 42, Tally.SERVICE)) {
      var node = cluster.node(cluster.leader());
      node.close();
      cluster.advance(Duration.ofSeconds(1));
      assertShowsCaller(NodeStoppedException.class, node::awaitReady);
      assertShowsCaller(
          NodeStoppedException.class, () -> cluster.await(node.propose(new Tally.Add(1))));
    }
  }
}
