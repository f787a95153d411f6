// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Health;
import io.quorate.Query;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Three servers that answer with their names, or when the test says so. The first one leads. */
final class ScriptedServers implements AutoCloseable {
  static final Query<String, String> NAME = new Query<>("name", Codec.utf8(), Codec.utf8());

  /** Index of every command. */
  static final long INDEX = 7;

  enum Mode {
    ANSWERS,
    /** Tells its status and opens sessions, but holds commands and queries. */
    SLOW,
    /** Answers all but the requests for a session, like a follower that is far behind. */
    NO_SESSIONS,
    /** Holds every request. */
    SILENT
  }

  /** A command or a query that a server holds. */
  record Held(ClientRequest request, String server, Consumer<Bytes> responder) {
    void answer(Outcome outcome) {
      responder.accept(new ClientResponse(outcome, INDEX, 1, Bytes.utf8(server)).toBytes());
    }
  }

  static final class Server {
    final NodeId id;
    final NettyTransport transport;

    /** All commands and queries. */
    final Queue<ClientRequest> received = new ConcurrentLinkedQueue<>();

    final BlockingQueue<Held> held = new LinkedBlockingQueue<>();
    final AtomicInteger statusRequests = new AtomicInteger();
    final AtomicInteger sessionRequests = new AtomicInteger();
    volatile Mode mode = Mode.ANSWERS;
    volatile @Nullable NodeId leader = NodeId.of("a");
    volatile long term = 1;
    volatile boolean isReady = true;

    private Server(String name, int maxConnections) throws IOException {
      id = NodeId.of(name);
      transport = Untimed.transport("cluster", id)
          .listen("127.0.0.1:0")
          .maxConnections(maxConnections)
          .build();
      transport.start(RequestReceiver.of(
          (bytes, role, responder) -> serve(ClientRequest.fromBytes(bytes), responder)));
    }

    private void serve(ClientRequest request, Consumer<Bytes> responder) {
      Held asked = new Held(request, id.value(), responder);
      Mode now = mode;
      if (request.action() instanceof ClientRequest.Status) {
        statusRequests.incrementAndGet();
        if (now != Mode.SILENT) {
          responder.accept(
              new ClientResponse(Outcome.DONE, 0, 0, StatusFormat.write(report())).toBytes());
        }
      } else if (request.action() instanceof ClientRequest.OpenSession) {
        sessionRequests.incrementAndGet();
        if (now != Mode.SILENT && now != Mode.NO_SESSIONS) {
          asked.answer(Outcome.DONE);
        }
      } else {
        received.add(request);
        if (now == Mode.ANSWERS || now == Mode.NO_SESSIONS) {
          asked.answer(Outcome.DONE);
        } else {
          held.add(asked);
        }
      }
    }

    private ServerReport report() {
      RaftStatus status = new RaftStatus(
          id,
          id.equals(leader) ? RaftRole.LEADER : RaftRole.FOLLOWER,
          term,
          leader,
          1,
          5,
          5,
          5,
          ClusterConfiguration.EMPTY,
          0,
          0,
          false,
          false,
          false,
          0,
          List.of(),
          null);
      return new ServerReport(status, new Health(true, isReady, "", List.of()));
    }

    void answerHeld() {
      for (Held request = held.poll(); request != null; request = held.poll()) {
        request.answer(Outcome.DONE);
      }
    }

    /** Waits for the next held request. */
    Held next() throws InterruptedException {
      return requireNonNull(held.poll(Await.LIMIT.toSeconds(), TimeUnit.SECONDS), "no request");
    }
  }

  final Server a;
  final Server b;
  final Server c;
  final List<Server> all;

  ScriptedServers() throws IOException {
    this(1000);
  }

  ScriptedServers(int maxConnections) throws IOException {
    a = new Server("a", maxConnections);
    b = new Server("b", maxConnections);
    c = new Server("c", maxConnections);
    all = List.of(a, b, c);
  }

  RaftClient.Builder<String, String> client() {
    return RaftClient.builder("cluster", Codec.utf8(), Codec.utf8())
        .servers(addresses().stream().map(NodeAddress::toString).toList())
        .timeout(Await.LIMIT);
  }

  List<NodeAddress> addresses() {
    return all.stream().map(server -> RawEnd.addressOf(server.transport)).toList();
  }

  void setAll(Mode mode) {
    all.forEach(server -> server.mode = mode);
  }

  /** Lets the other two servers follow the second one. */
  void electSecond() {
    for (Server server : List.of(b, c)) {
      server.leader = b.id;
      server.term = 2;
    }
  }

  /** Returns the number of commands and queries that all servers have received. */
  int received() {
    return all.stream().mapToInt(server -> server.received.size()).sum();
  }

  @Override
  public void close() {
    all.forEach(server -> server.transport.close());
  }
}
