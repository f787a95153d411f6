// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.compatibility.ledger.Console.Operations;
import io.quorate.structures.FencedLock;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The operations on the structures, which servers and clients share. */
final class Desk implements Operations {
  static final String NOTES = "notes";

  /** A holder survives pauses of half this time, and renews its lease during the test. */
  static final Duration LEASE = Duration.ofSeconds(90);

  private final FencedLock lock;
  private final ReplicatedMap<String> map;
  private final CompletableFuture<Long> granted = new CompletableFuture<>();

  Desk(Structures structures) {
    lock = structures.lock("desk");
    map = structures.map(NOTES);
  }

  /** Runs an operation. Always call this method on the same thread, which holds the lock. */
  @Override
  public Object run(String operation, int group, List<String> arguments) {
    return switch (operation) {
      case "lock" -> lock.lockAndGetFence();
      case "unlock" -> {
        lock.unlock();
        yield "unlocked";
      }
      case "wait" -> {
        granted.completeAsync(lock::lockAndGetFence);
        yield "waiting";
      }
      case "granted" -> granted.join();
      case "waiters" -> lock.getQueueLength();
      case "holds" -> lock.isCurrent(Long.parseLong(arguments.get(0)));
      case "put" -> {
        map.withFence(lock.getFence()).set(arguments.get(0), arguments.get(1));
        yield "written";
      }
      case "notes" ->
        map.keys("", 1000).stream().map(key -> key + "=" + map.get(key)).toList();
      default -> throw new IllegalArgumentException(operation);
    };
  }
}
