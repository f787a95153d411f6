// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.worker.Durations;
import io.quorate.text.FindingKind;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The wait for a node or a server to become ready, on a thread of the application. It polls,
 * because readiness also depends on time, and because a check starts the read that a restarted node
 * needs.
 *
 * @param whyStopped returns why the server will never be ready, or null
 */
record Readiness(Supplier<Health> health, Function<Health, @Nullable String> whyStopped) {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Returns the readiness of a node. */
  static Readiness of(RaftNode<?, ?> node) {
    return new Readiness(node::health, health -> node.status().stopReason());
  }

  /** Returns the readiness of a server with several groups. */
  static Readiness of(ServerRuntime server) {
    NodeId self = server.resources().self();
    return new Readiness(
        () -> server.health(Set.of()),
        health -> health.findings().stream()
            .filter(
                found -> FindingKind.STOPPED.is(found.kind()) && found.server().equals(self))
            .map(Finding::problem)
            .findFirst()
            .orElse(server.isClosing() ? "closed" : null));
  }

  /** Waits without a limit. */
  void await() throws InterruptedException {
    while (!check().ready()) {
      TimeUnit.NANOSECONDS.sleep(POLL_NANOS);
    }
  }

  /** Waits for at most this time. */
  void await(Duration timeout) throws InterruptedException, TimeoutException {
    if (Objects.requireNonNull(timeout, "timeout").isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout must be positive, not " + timeout);
    }
    long end = System.nanoTime() + Durations.nanos(timeout);
    for (Health present = check(); !present.ready(); present = check()) {
      long left = end - System.nanoTime();
      if (left <= 0) {
        throw new TimeoutException("not ready in time: " + present.waitsFor());
      }
      TimeUnit.NANOSECONDS.sleep(Math.min(POLL_NANOS, left));
    }
  }

  private Health check() {
    Health present = health.get();
    String reason = present.ready() ? null : whyStopped.apply(present);
    if (reason != null) {
      throw RaftException.forCaller(new NodeStoppedException(reason));
    }
    return present;
  }
}
