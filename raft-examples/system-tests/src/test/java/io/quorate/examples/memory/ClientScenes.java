// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import io.quorate.Codec;
import io.quorate.Query;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.session.OutstandingCommands;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** The ways in which the requests of a remote client end. */
final class ClientScenes implements AutoCloseable {
  private static final NodeId A = NodeId.of("a");
  private static final Query<Void, String> NAME = Query.of("name", Codec.utf8());

  /** Enough to let the JDK's collections grow. */
  private static final int COMMANDS = 20;

  private static final int MAX_BYTES = 8 << 10;

  private final String address = LoopbackPorts.reserveAddress();
  private final String emptyAddress = LoopbackPorts.reserveAddress();
  private final Commands state = new Commands();
  private final RaftNode<String, String> server;
  private int commands;

  /** Threads that are older than the latest client. */
  private Set<Thread> older = Set.of();

  ClientScenes() throws IOException {
    server = RaftNode.builder(state, Codec.utf8())
        .transport(NettyTransport.builder("cluster", A).listen(address).build())
        .storage(MemoryLogStorage.create())
        .clients(Codec.utf8())
        .query(NAME, A::value)
        .bootstrap(Map.of(A, address))
        .start();
  }

  /** A new client connects, opens its session, and gets results. */
  void results(Shortage shortage, Recoveries recoveries) {
    RaftClient<String, String> client = client(address);
    try {
      verify(play(client, shortage, Duration.ofMillis(150)));
    } finally {
      recoveries.expect(shortage, () -> works(client), client::close);
    }
  }

  /** The command is so large that it fails if an earlier one has kept its reserved bytes. */
  private static boolean works(RaftClient<String, String> client) {
    return client
        .propose("x".repeat(MAX_BYTES - 400), Duration.ofMillis(50))
        .handle((result, failure) -> failure == null)
        .join();
  }

  /** The server applies a command without an answer, and the second attempts fail. */
  void secondAttempts(Shortage shortage) {
    try (RaftClient<String, String> client = client(address, emptyAddress)) {
      client.propose("opens the session").join();
      Requests requests;
      synchronized (state) {
        requests = play(client, shortage, Duration.ofMillis(100));
      }
      verify(requests);
    }
  }

  void deadlines(Shortage shortage) {
    try (RaftClient<String, String> client = client(emptyAddress)) {
      play(client, shortage, Duration.ofMillis(40));
    }
  }

  /** A number that no command has got must not block the window of the session. */
  static void numbers(Shortage shortage) {
    OutstandingCommands numbers =
        new OutstandingCommands(new SessionId(1, 1), SessionLimits.CLIENTS);
    shortage.threaten(Thread.currentThread()::equals);
    try {
      for (int i = 0; i < 2 * SessionLimits.CLIENTS.window(); i++) {
        if (!numbers.mayBegin()) {
          throw new AssertionError("the window is blocked");
        }
        try {
          numbers.end(numbers.begin(Bytes.EMPTY));
        } catch (OutOfMemoryError _) {
          // This command is not sent.
        }
      }
    } finally {
      shortage.end();
    }
  }

  private RaftClient<String, String> client(String... servers) {
    older = Thread.getAllStackTraces().keySet();
    return RaftClient.builder("cluster", Codec.utf8(), Codec.utf8())
        .servers(servers)
        .maxInFlightBytes(MAX_BYTES)
        .hedgeAfter(Duration.ofMillis(1))
        .build();
  }

  private Requests play(RaftClient<String, String> client, Shortage shortage, Duration timeout) {
    Requests requests = new Requests();
    Thread caller = Thread.currentThread();
    shortage.threaten(thread -> thread.equals(caller)
        || (thread.getName().startsWith("quorate-client") && !older.contains(thread)));
    try {
      for (int i = 0; i < COMMANDS; i++) {
        String command = "command " + commands++;
        requests.add(command, () -> client.propose(command, timeout));
      }
      requests.add("query", () -> client.query(NAME, null, ReadConsistency.LOCAL, timeout));
      requests.awaitAll();
    } finally {
      shortage.end();
    }
    requests.add("a later request", () -> client.propose("later", Duration.ofMillis(1)));
    requests.awaitAll();
    return requests;
  }

  private void verify(Requests requests) {
    server.propose("follows the others").join();
    requests.requireFailuresOf(
        state.applied,
        failure -> failure instanceof OutOfMemoryError
            || (failure instanceof RaftException raft && raft.mayHaveApplied()));
  }

  @Override
  public void close() {
    server.close();
  }
}
