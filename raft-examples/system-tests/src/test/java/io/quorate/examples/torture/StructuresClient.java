// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client that uses locks, counters and a map. As with {@link Client}, one half of the clients are
 * parts of the servers, and the others use them over the network.
 */
final class StructuresClient implements Runnable {
  private static final int LONGEST_PAUSE_MILLIS = 15;
  private static final int LONGEST_HOLD_MILLIS = 100;

  private final int number;
  private final Client.Shared shared;
  private final Key.Pool keys;
  private final Random random;
  private final @Nullable StructureRequests remote;
  private long writes;

  StructuresClient(int number, Client.Shared shared, Key.Pool keys, long seed) {
    this.number = number;
    this.shared = shared;
    this.keys = keys;
    this.random = new Random(seed + number);
    this.remote =
        number % 2 == 0 ? null : StructureRequests.remote(shared.cluster(), shared.settings());
  }

  @Override
  public void run() {
    try (remote) {
      while (!shared.end().await(random.nextInt(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
        Key key = keys.pick(random);
        switch (key.kind()) {
          case LOCK -> useLock(key);
          case COUNTER -> useCounter(key);
          case MAP -> useMap(key);
          case TRANSACTION -> useTransaction(key);
          case REGISTER, LIST -> throw new IllegalStateException("no structure: " + key);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      shared.report().problem("a client of the structures failed: " + e);
    }
  }

  /**
   * Writes with its own token and with that of an earlier holder, both in the lock and after it.
   */
  private void useLock(Key key) throws InterruptedException {
    Function<String, CompletableFuture<String>> holder = anyServer();
    long token = call(holder, key, "lock", "", "read", "").orElse(0);
    if (token == 0) {
      return;
    }
    long earlier = key.lastSeen().getAndSet(token);
    increment(key, token);
    if (earlier != 0) {
      increment(key, earlier);
    }
    Thread.sleep(random.nextInt(LONGEST_HOLD_MILLIS));
    increment(key, token);
    call(holder, key, "unlock", " " + token, "cas", "[" + token + ",0]");
    if (random.nextInt(4) == 0) {
      increment(key, token);
    }
  }

  private void increment(Key key, long token) {
    call(anyServer(), key, "fenced", " " + token, "add", "" + token);
  }

  private void useCounter(Key key) {
    int delta = 1 + random.nextInt(1_000);
    if (random.nextBoolean()) {
      call(anyServer(), key, "count", "", "read", "");
    } else {
      call(anyServer(), key, "add", " " + delta, "add", "" + delta);
    }
  }

  private void useTransaction(Key key) {
    long value = ++writes * 1_000 + number;
    long seen = key.lastSeen().get();
    int dice = random.nextInt(10);
    if (dice < 5) {
      key.lastSeen().set(call(anyServer(), key, "getAll", "", "read", "").orElse(0));
    } else if (dice < 6) {
      call(anyServer(), key, "setAll", " " + value, "write", "" + value)
          .ifPresent(key.lastSeen()::set);
    } else {
      String change = "[" + (seen == 0 ? "null" : seen) + "," + value + "]";
      call(anyServer(), key, "replaceAll", " " + seen + " " + value, "cas", change);
    }
  }

  private void useMap(Key key) {
    long value = ++writes * 1_000 + number;
    long seen = key.lastSeen().get();
    int dice = random.nextInt(10);
    if (dice < 4) {
      key.lastSeen().set(call(anyServer(), key, "get", "", "read", "").orElse(0));
    } else if (dice < 6) {
      call(anyServer(), key, "set", " " + value, "write", "" + value)
          .ifPresent(key.lastSeen()::set);
    } else if (dice < 7) {
      call(anyServer(), key, "delete", "", "write", "null");
    } else if (seen == 0) {
      call(anyServer(), key, "putIfAbsent", " " + value, "cas", "[null," + value + "]");
    } else {
      String change = "[" + seen + "," + value + "]";
      call(anyServer(), key, "replace", " " + seen + " " + value, "cas", change);
    }
  }

  /**
   * Sends a request and records it.
   *
   * @param operation the request as an operation of the history
   * @param value argument of that operation as JSON, or an empty text
   * @return the result if it is a number
   */
  private OptionalLong call(
      Function<String, CompletableFuture<String>> server,
      Key key,
      String method,
      String arguments,
      String operation,
      String value) {
    HistoryLog history = shared.histories().of(key);
    history.invoke(number, operation, key.name(), value);
    String answer = shared.await(server.apply(method + " " + key.name() + arguments));
    Outcome outcome = Outcome.of(answer);
    String result = outcome == Outcome.OK ? answer.substring(3) : "";
    history.end(number, outcome, result);
    shared.count(method, remote != null, answer);
    return result.matches("\\d+") ? OptionalLong.of(Long.parseLong(result)) : OptionalLong.empty();
  }

  private Function<String, CompletableFuture<String>> anyServer() {
    if (remote != null) {
      return remote::ask;
    }
    return shared.cluster().anyMember(random)::askStructures;
  }
}
