// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.concurrent.Waits;
import io.quorate.structures.state.LockName;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The one claim on which the entries of a process hang. Safe for use by any thread. */
final class ProcessLeaseKeeper {
  private final Session session;
  private final long owner;
  private long lastNumber;
  private @Nullable CompletableFuture<ProcessLease> current;

  ProcessLeaseKeeper(Session session, long owner) {
    this.session = session;
    this.owner = owner;
  }

  /** Returns the lease that is held or requested, or else requests a new one. */
  synchronized CompletableFuture<ProcessLease> get() {
    if (current == null
        || (current.isDone()
            && (current.isCompletedExceptionally() || !Waits.join(current).isHeld()))) {
      // With a new name, the request does not wait for the end of the lost claim.
      LockName name = LockName.ofProcess(owner, ++lastNumber);
      current = Acquisition.start(
              session,
              new Acquisition.Wish(
                  name,
                  /* waitNanos= */ Long.MAX_VALUE,
                  session.label(),
                  null,
                  0,
                  /* version= */ 3))
          .result
          .thenApply(granted -> new ProcessLease(session, granted.orElseThrow()));
    }
    return current;
  }

  /** Gives the lease up, after the session has begun to refuse new ones. */
  synchronized void close() {
    if (current != null) {
      CompletableFuture<?> unused = current.thenAccept(ProcessLease::surrender);
    }
  }
}
