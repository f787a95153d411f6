// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.concurrent.Waits;
import io.quorate.structures.ProcessLease;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.LockName;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The one claim on which the entries of a process hang. Safe for use by any thread. */
public final class ProcessLeaseKeeper {
  private final Session session;
  private final long owner;
  private long lastNumber;
  private @Nullable CompletableFuture<ProcessLease> current;
  private @Nullable CompletableFuture<Lease> claim;

  public ProcessLeaseKeeper(Session session, long owner) {
    this.session = session;
    this.owner = owner;
  }

  /** Returns the lease that is held or requested, or else requests a new one. */
  public synchronized CompletableFuture<ProcessLease> get(
      BiFunction<Session, Lease, ProcessLease> view) {
    if (current == null
        || (current.isDone()
            && (current.isCompletedExceptionally() || !Waits.join(current).isHeld()))) {
      // With a new name, the request does not wait for the end of the lost claim.
      LockName name = LockName.ofProcess(owner, ++lastNumber);
      claim = Acquisition.start(
              session,
              new Acquisition.Wish(
                  name,
                  /* waitNanos= */ Long.MAX_VALUE,
                  session.label(),
                  null,
                  0,
                  /* version= */ 3))
          .result
          .thenApply(Optional::orElseThrow);
      current = claim.thenApply(lease -> view.apply(session, lease));
    }
    return current;
  }

  /** Gives the lease up, after the session has begun to refuse new ones. */
  public synchronized void close() {
    if (claim != null) {
      CompletableFuture<?> unused = claim.thenAccept(session.keeper()::surrender);
    }
  }
}
