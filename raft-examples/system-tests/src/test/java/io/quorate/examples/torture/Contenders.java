// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Clients that compete for one lock, and keep it for several leases. They report a problem if a
 * process still counts the lock as held after the next holder has got it. That needs no clock: the
 * process is asked only after the higher token has arrived. Thread-safe.
 */
final class Contenders {
  private static final long CHECK_MILLIS = 20;
  private static final int MOST_CHECKS = 600;

  private final String lock;
  private final CountDownLatch end;
  private final Report report;
  private final AtomicLong highestToken = new AtomicLong();

  /** Creates clients that end when the latch opens. */
  Contenders(String lock, CountDownLatch end, Report report) {
    this.lock = lock;
    this.end = end;
    this.report = report;
  }

  /** Returns a client that uses a random member for each turn, or is a remote client. */
  Runnable client(Cluster cluster, Settings settings, Random random) {
    return () -> {
      try (StructureRequests remote = StructureRequests.remote(cluster, settings)) {
        while (!end.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
          Function<String, CompletableFuture<String>> process =
              random.nextBoolean() ? remote::ask : cluster.anyMember(random)::askStructures;
          long token = tryLock(process);
          if (token != 0) {
            int checks = random.nextInt(MOST_CHECKS);
            while (checks > 0
                && isHeld(process, token)
                && !end.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
              checks--;
            }
            var _ = process.apply("unlock " + lock + " " + token).join();
          }
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        report.problem("a contender for the lock failed: " + e);
      }
    };
  }

  /** Returns the token, or 0 if the process has not got the lock. */
  long tryLock(Function<String, CompletableFuture<String>> process) {
    String answer = process.apply("lock " + lock).join();
    long token = answer.startsWith("ok ") ? Long.parseLong(answer.substring(3)) : 0;
    highestToken.accumulateAndGet(token, Math::max);
    return token;
  }

  /** Returns whether a process is the only one that counts the lock as held. */
  boolean isHeld(Function<String, CompletableFuture<String>> process, long token) {
    long highest = highestToken.get();
    boolean isHeld = process.apply("held " + lock + " " + token).join().equals("ok true");
    if (isHeld && highest > token) {
      report.problem("two processes hold a lock, with the tokens " + token + " and " + highest);
    }
    return isHeld && highest == token;
  }
}
