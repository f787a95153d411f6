// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that reads and writes. It waits for each answer. One half of the clients are parts of
 * the servers, and the others use them over the network.
 */
final class Client implements Runnable {
  private static final int LONGEST_PAUSE_MILLIS = 15;
  private static final long TOLERANCE_MILLIS = 2_000;

  /**
   * The objects that all clients of a run share.
   *
   * @param localReads whether the clients read the local state of a server, which may be old
   * @param end latch that opens at the end of the run
   */
  record Shared(
      Cluster cluster,
      Settings settings,
      Key.Pool keys,
      Histories histories,
      boolean localReads,
      CountDownLatch end,
      Report report) {
    /** Waits for an answer, but not much longer than a request may take. */
    String await(CompletableFuture<String> answer) {
      long limit = settings.requestMillis() + TOLERANCE_MILLIS;
      return answer
          .completeOnTimeout("unknown no answer", limit, TimeUnit.MILLISECONDS)
          .join();
    }

    /** Counts a request, unless its client has died with its server. */
    void count(String kind, boolean isRemote, String answer) {
      if (!answer.equals(ServerProcess.ENDED) && !answer.equals(ServerProcess.HAS_ENDED)) {
        report.operation(kind, Outcome.of(answer));
        if (Outcome.of(answer) == Outcome.UNKNOWN) {
          report.note((isRemote ? "remote " : "") + kind + ": " + answer);
        }
      }
    }
  }

  private final int number;
  private final Shared shared;
  private final Random random;
  private final @Nullable RemoteClient remote;
  private final Supplier<Server> servers;
  private long writes;

  Client(int number, Shared shared, long seed) {
    this.number = number;
    this.shared = shared;
    this.random = new Random(seed + number);
    this.remote = number % 2 == 0
        ? null
        : new RemoteClient(
            shared.cluster.servers().stream().map(Server::clientAddress).toList(),
            Duration.ofMillis(shared.settings.requestMillis()));
    this.servers = this::anyMember;
  }

  /** Creates a client that is a part of this one server. */
  Client(int number, Shared shared, Server server) {
    this.number = number;
    this.shared = shared;
    this.random = new Random(number);
    this.remote = null;
    this.servers = () -> server;
  }

  @Override
  public void run() {
    try {
      while (!shared.end.await(random.nextInt(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
        Key key = shared.keys.pick(random);
        int dice = random.nextInt(1_000);
        if (dice < 400) {
          read(key);
        } else if (dice < 405) {
          sendBadCommand();
        } else if (key.isList()) {
          write(key, "append", "append");
        } else if (dice < 700) {
          write(key, "write", dice < 410 ? "large" : "write");
        } else {
          compareAndSet(key);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      if (remote != null) {
        remote.close();
      }
    }
  }

  /** Returns a value that no other write uses. */
  private long nextValue() {
    return ++writes * 1_000 + number;
  }

  /** Reads a key, and returns how the read ended. */
  Outcome read(Key key) {
    String kind = shared.localReads ? "local" : random.nextBoolean() ? "lease" : "linearizable";
    HistoryLog history = shared.histories.of(key);
    history.invoke(number, "read", key.name(), "");
    String answer = ask("read " + kind + " " + key.name());
    if (answer.startsWith("ok ")) {
      String value = answer.substring(3);
      history.end(number, Outcome.OK, key.isList() ? Json.ofList(value) : Json.ofRegister(value));
      if (!key.isList() && !value.equals(KeyValueStore.NOTHING)) {
        key.lastSeen().set(Long.parseLong(value));
      }
    } else {
      history.end(number, Outcome.REFUSED, ""); // A failed read has no effect.
    }
    count("read " + kind, answer);
    return Outcome.of(answer);
  }

  /** Writes or appends a new value, and returns how the request ended. */
  Outcome write(Key key, String operation, String request) {
    long value = nextValue();
    shared.histories.of(key).invoke(number, operation, key.name(), Json.ofNumber(value));
    String answer = propose(request + " " + key.name() + " " + value);
    shared.histories.of(key).end(number, Outcome.of(answer), "");
    count(request, answer);
    return Outcome.of(answer);
  }

  private void compareAndSet(Key key) {
    long seen = key.lastSeen().get();
    String expected = seen == 0 ? KeyValueStore.NOTHING : "" + seen;
    long value = nextValue();
    shared
        .histories
        .of(key)
        .invoke(
            number,
            "cas",
            key.name(),
            "[" + Json.ofRegister(expected) + "," + Json.ofNumber(value) + "]");
    String answer = propose("cas " + key.name() + " " + expected + " " + value);
    Outcome outcome = Outcome.of(answer);
    shared.histories.of(key).end(number, outcome, outcome == Outcome.OK ? answer.substring(3) : "");
    if (answer.equals("ok true")) {
      key.lastSeen().set(value);
    }
    count("cas", answer);
  }

  /** Sends a command for which every state machine throws an exception. No server may stop. */
  private void sendBadCommand() {
    String answer = propose("throw");
    count("throw", answer);
    if (Outcome.of(answer) == Outcome.OK) {
      shared.report.problem("a command that throws an exception was acknowledged: " + answer);
    }
  }

  private String propose(String command) {
    String answer = ask(command);
    if (Outcome.of(answer) == Outcome.OK) {
      shared.report.writeAcknowledged();
    }
    return answer;
  }

  private String ask(String request) {
    return shared.await(remote == null ? servers.get().ask(request) : remote.ask(request));
  }

  private void count(String kind, String answer) {
    shared.count(kind, remote != null, answer);
  }

  private Server anyMember() {
    List<Server> members = shared.cluster.members();
    return members.get(random.nextInt(members.size()));
  }
}
