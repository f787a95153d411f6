// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import io.quorate.model.EntryId;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.hook.FrozenDigest;
import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the digests of frozen states, one at a time, and hands them to the applier. */
public final class DigestWorker {
  /** The digest of the state after an entry, or {@code NO_DIGEST}. */
  public record Computed(EntryId entry, long value) implements ApplierTask {}

  private record Task(EntryId entry, FrozenDigest digest) {}

  private final NodeContext node;

  // Guarded by this. Most state machines need no worker.
  private Workers.@Nullable Worker<Task> worker;
  private @Nullable Task pending;
  private boolean isClosed;

  /** Creates a worker that has no thread until its first digest. */
  public DigestWorker(NodeContext node) {
    this.node = node;
  }

  synchronized boolean isBusy() {
    return pending != null;
  }

  synchronized void begin(EntryId entry, FrozenDigest digest) {
    if (isClosed) {
      digest.close();
      return;
    } else if (worker == null) {
      worker = node.workers().worker("digest");
      node.start(worker, this::handle);
    }
    pending = new Task(entry, digest);
    worker.post(pending);
  }

  private long handle(List<Task> tasks) {
    tasks.forEach(
        task -> node.applier().post(new Computed(task.entry, DigestScheduler.orNone(task.digest))));
    return Long.MAX_VALUE;
  }

  /** Returns whether a result still counts, and becomes free for the next digest if so. */
  @SuppressWarnings("ReferenceEquality") // A restored state can have the same entry.
  synchronized boolean takes(Computed result) {
    return pending != null && pending.entry == result.entry && cancel();
  }

  /** Gives up the present digest, and returns whether there was one. */
  synchronized boolean cancel() {
    Task task = pending;
    pending = null;
    if (task != null) {
      task.digest.close();
    }
    return task != null;
  }

  /** Ends the worker without waiting. */
  public synchronized void close() {
    isClosed = true;
    cancel();
    if (worker != null) {
      worker.close(Duration.ZERO);
    }
  }
}
