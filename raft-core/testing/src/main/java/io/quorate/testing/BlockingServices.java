// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.LeaderService;
import io.quorate.testing.simulation.time.VirtualTime;
import io.quorate.text.SafeLogger;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells a test that its leader service blocks, which the one thread of a {@link TestCluster} cannot
 * run.
 */
final class BlockingServices {
  private static final SafeLogger LOG = SafeLogger.of(TestCluster.class);
  private static final String MESSAGE =
      "TestCluster cannot run a leader service that blocks, because all servers share the test's thread. Use ApplicationCluster, or continue in a stage of the future";
  private static final long HANG_SECONDS = 2;

  private boolean hasBlocked;

  /**
   * Returns a service that reports if this one blocks. That fails no test, because a later attempt
   * may start, or the test may not need the service.
   */
  <C, R> LeaderService<C, R> watch(LeaderService<C, R> service) {

    return leadership -> {
      // Only another thread can speak while the service waits for a latch or a queue.
      CompletableFuture<Boolean> returned = new CompletableFuture<>();
      var _ = returned.orTimeout(HANG_SECONDS, TimeUnit.SECONDS).exceptionally(timeout -> {
        LOG.warn("the start of a leader service has not returned. {}", MESSAGE);
        return false;
      });
      try {
        return service.start(leadership);
      } catch (Exception e) {
        if (!isRefusedWait(e) && !isRefusedWait(e.getCause())) {
          throw e;
        }
        if (!hasBlocked) {
          hasBlocked = true;
          LOG.error("{}", MESSAGE);
        }
        throw new IllegalStateException(MESSAGE, e);
      } finally {
        returned.complete(true);
      }
    };
  }

  private static boolean isRefusedWait(@Nullable Throwable thrown) {
    return thrown != null && VirtualTime.CANNOT_WAIT.equals(thrown.getMessage());
  }

  /** Returns a line for the message of a failed wait, or nothing if no service has blocked. */
  String hint() {
    return hasBlocked ? "\n" + MESSAGE : "";
  }
}
