// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.server;

import io.quorate.concurrent.Waits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The request to stop, by a signal or an interrupt. The JVM ends only after {@link #close}. */
final class StopSignal implements AutoCloseable {
  private static final Duration MAX_STOP = Duration.ofSeconds(60);

  private final CompletableFuture<Void> requested = new CompletableFuture<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final Thread hook = new Thread(this::stopAndWait, "quorate-stop");
  private boolean isInterrupted;

  StopSignal() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void stopAndWait() {
    requested.complete(null);
    var _ = Waits.awaitUninterruptibly(stopped, MAX_STOP.toNanos());
  }

  boolean arrivesWithin(Duration time) {
    try {
      return Waits.await(requested, time.toNanos());
    } catch (InterruptedException _) {
      isInterrupted = true;
      return true;
    }
  }

  @Override
  public void close() {
    stopped.complete(null);
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The JVM is already shutting down.
    }
  }
}
