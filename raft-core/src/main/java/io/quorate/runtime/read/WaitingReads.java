// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.ReadConsistency;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/** Reads of one group that wait until the applier has received the entry at their index. */
final class WaitingReads {

  private record Waiting(long index, long arrival, PendingRead<?> read)
      implements Comparable<Waiting> {
    @Override
    public int compareTo(Waiting other) {
      int order = Long.compare(index, other.index);
      return order != 0 ? order : Long.compare(arrival, other.arrival);
    }
  }

  private final PriorityQueue<Waiting> waiting = new PriorityQueue<>();
  private final Workers.Worker<ApplierTask> applier;
  private final CursorCheck cursors;
  private long handedOut;
  private long arrivals;
  private final CleanupSchedule cleanup = new CleanupSchedule();

  WaitingReads(long handedOut, Workers.Worker<ApplierTask> applier, CursorCheck cursors) {
    this.cursors = cursors;
    this.handedOut = handedOut;
    this.applier = applier;
  }

  /** Adds reads that must wait until the state machine has reached this index. */
  void add(long index, List<PendingRead<?>> reads) {
    if (index <= handedOut) {
      // The applier works in order, so it applies the entry before it runs the reads.
      post(reads);
      return;
    }
    for (PendingRead<?> read : reads) {
      if (cleanup.isDue(waiting.size(), read)) {
        waiting.removeIf(entry -> entry.read.isEnded());
        cleanup.done(waiting.size());
      }
      arrivals++;
      waiting.add(new Waiting(index, arrivals, read));
    }
  }

  /** Passes the reads up to this index to the applier, which has received the entries. */
  void onHandedOut(long index) {
    handedOut = index;
    List<PendingRead<?>> ready = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.peek().index <= index) {
      ready.add(waiting.remove().read);
    }
    if (!ready.isEmpty()) {
      post(ready);
    }
  }

  /** Removes all waiting reads and returns them. */
  List<PendingRead<?>> takeAll() {
    List<PendingRead<?>> reads =
        waiting.stream().<PendingRead<?>>map(Waiting::read).toList();
    waiting.clear();
    return reads;
  }

  private void post(List<PendingRead<?>> reads) {
    List<PendingRead<?>> open = new ArrayList<>(reads.size());
    for (PendingRead<?> read : reads) {
      boolean isRefused = read.consistency() instanceof ReadConsistency.AtLeast atLeast
          && !atLeast.cursor().isEmpty()
          && cursors.refuses(read, Cursor.parse(atLeast.cursor()));
      if (!isRefused && read.enterQueue()) {
        open.add(read);
      }
    }
    if (!open.isEmpty() && !applier.post(new ReadyReads(open))) {
      open.forEach(read -> read.fail(read.stopped("closed")));
    }
  }
}
