// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.quorate.Codec;
import io.quorate.structures.FencedLock;
import io.quorate.structures.LockOwnershipLostException;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Turns requests into calls of {@link Structures}, in a server or in a remote client. A request has
 * a method, the name of a structure or key, and numbers. Its result is a JSON value.
 */
final class StructureRequests implements AutoCloseable {
  /** So short that many pauses and partitions outlast it. */
  static final Duration LEASE = Duration.ofSeconds(2);

  private static final long WAIT_MILLIS = 200;

  /** A lock belongs to a thread, so each token has its own. */
  private record Holder(FencedLock lock, ExecutorService thread) {}

  private final Structures structures;
  private final ExecutorService threads = Executors.newCachedThreadPool(StructureRequests::daemon);
  private final Map<Long, Holder> holders = new ConcurrentHashMap<>();

  StructureRequests(Structures structures) {
    this.structures = structures;
  }

  /** Connects to a cluster as a remote client. */
  static StructureRequests remote(Cluster cluster, Settings settings) {
    return new StructureRequests(RemoteStructures.connect(
        ServerMain.CLUSTER,
        LEASE,
        client -> client
            .servers(cluster.servers().stream().map(Server::clientAddress).toList())
            .group(Group.STRUCTURES.id)
            .timeout(Duration.ofMillis(settings.requestMillis()))));
  }

  /** Returns the answer in the form of {@link ServerMain}. */
  CompletableFuture<String> ask(String request) {
    return ServerMain.describe(answer(request.split(" ", -1)));
  }

  CompletableFuture<?> answer(String[] words) {
    return switch (words[0]) {
      case "lock" -> lock(structures.lock(words[1]));
      case "unlock" -> unlock(Long.parseLong(words[2]));
      case "held" -> {
        Holder holder = holders.get(Long.parseLong(words[2]));
        yield holder == null
            ? CompletableFuture.completedFuture(false)
            : supplyAsync(holder.lock::isLockedByCurrentThread, holder.thread);
      }
      case "await-loss" -> {
        Holder holder = holders.get(Long.parseLong(words[2]));
        yield holder == null
            ? CompletableFuture.failedFuture(new IllegalStateException("no such holder"))
            : CompletableFuture.completedFuture(holder.lock)
                .thenComposeAsync(FencedLock::whenLost, holder.thread);
      }
      default -> supplyAsync(() -> call(words), threads);
    };
  }

  private String call(String[] words) {
    ReplicatedMap<Long> map = structures.map("torture", Codec.int64());
    String name = words[1];
    long number = words.length > 2 ? Long.parseLong(words[2]) : 0;
    return String.valueOf(
        switch (words[0]) {
          case "count" -> (Object) structures.counter(name).get();
          case "add" -> structures.counter(name).addAndGet(number);
          case "fenced" -> increment(name, number);
          case "get" -> String.valueOf(map.get(name));
          case "set" -> {
            map.set(name, number);
            yield number;
          }
          case "delete" -> {
            var _ = map.delete(name);
            yield "null";
          }
          case "getAll" -> new SpreadRegister(map, name).get();
          case "setAll" -> new SpreadRegister(map, name).set(number);
          case "replaceAll" ->
            new SpreadRegister(map, name).replace(number, Long.parseLong(words[3]));
          case "putIfAbsent" -> map.putIfAbsent(name, number) == null;
          case "replace" -> map.replace(name, number, Long.parseLong(words[3]));
          default -> throw new IllegalArgumentException("unknown request " + words[0]);
        });
  }

  /** Returns the new count, or 0 if the token is refused. */
  private long increment(String name, long token) {
    try {
      return structures.counter(name).withFence(token).incrementAndGet();
    } catch (LockOwnershipLostException _) {
      return 0;
    }
  }

  private CompletableFuture<Long> lock(FencedLock lock) {
    ExecutorService thread = Executors.newSingleThreadExecutor(StructureRequests::daemon);
    return supplyAsync(() -> tryLock(lock), thread).whenComplete((token, failure) -> {
      if (failure == null && token != FencedLock.INVALID_FENCE) {
        holders.put(token, new Holder(lock, thread));
      } else {
        thread.shutdown();
      }
    });
  }

  private static long tryLock(FencedLock lock) {
    try {
      return lock.tryLockAndGetFence(WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Completes with whether the lock was still held. A restarted server has lost its locks. */
  private CompletableFuture<Boolean> unlock(long token) {
    Holder holder = holders.remove(token);
    if (holder == null) {
      return CompletableFuture.completedFuture(false);
    }
    CompletableFuture<Boolean> wasHeld = supplyAsync(() -> tryUnlock(holder.lock), holder.thread);
    holder.thread.shutdown();
    return wasHeld;
  }

  private static boolean tryUnlock(FencedLock lock) {
    try {
      lock.unlock();
      return true;
    } catch (LockOwnershipLostException _) {
      return false;
    }
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "structures");
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public void close() {
    // The structures would wait for the holders whose threads still run.
    threads.shutdown();
    holders.values().forEach(holder -> holder.thread.shutdown());
    structures.close();
  }
}
