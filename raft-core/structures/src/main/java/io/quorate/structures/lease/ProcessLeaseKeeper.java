// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.concurrent.Waits;
import io.quorate.structures.state.LockName;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The one claim on which the entries of a process hang. Safe for use by any thread. */
public final class ProcessLeaseKeeper {
  private final Acquisition.Context context;
  private final long owner;
  private final String label;
  private long lastNumber;
  private @Nullable CompletableFuture<Lease> claim;

  public ProcessLeaseKeeper(Acquisition.Context context, long owner, String label) {
    this.context = context;
    this.label = label;
    this.owner = owner;
  }

  /** Returns the lease that is held or requested, or else requests a new one. */
  public synchronized CompletableFuture<Lease> get() {
    if (claim == null
        || (claim.isDone()
            && (claim.isCompletedExceptionally()
                || !context.keeper().keepOrLose(Waits.join(claim))))) {
      // With a new name, the request does not wait for the end of the lost claim.
      LockName name = LockName.ofProcess(owner, ++lastNumber);
      claim = Acquisition.start(context, Acquisition.Wish.forEntries(name, label))
          .result
          .thenApply(Optional::orElseThrow);
    }
    return claim;
  }

  /** Gives the lease up, after the session has begun to refuse new ones. */
  public synchronized void close() {
    if (claim != null) {
      CompletableFuture<?> _ = claim.thenAccept(context.keeper()::surrender);
    }
  }
}
