// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.CompactedException;
import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.storage.EntryLoader;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.RefusedCommands;
import io.quorate.session.SkippedCommands;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * The requests of one group for applied commands. A request waits until the state machine has
 * applied the entry at its index. Then the log reader gets the entries from the disk.
 *
 * <p>There is only one reading at a time, so a reader that is far behind neither needs much memory
 * nor delays followers that need the log too. Requests with the same index share a reading. There
 * is nothing to remember about a reader between two requests.
 */
public final class ChangeFeed {
  private final CoreHandle coreHandle;
  private final Workers.Worker<EntryLoader.Task> loader;
  private final CursorCheck cursors;
  private final Supplier<SkippedCommands> skipped;
  private final Supplier<RefusedCommands> refused;

  /** Requests to answer next by their index, in the order of their arrival. */
  private final Map<Long, List<PendingFeedRead<?>>> ready = new LinkedHashMap<>();

  /** Requests for entries that the state machine has not reached, by the entry they await. */
  private final TreeMap<Long, List<PendingFeedRead<?>>> waiting = new TreeMap<>();

  /** Lets one answer at a time exceed the budget, so that every command can be read. */
  private final Semaphore overdraft = new Semaphore(1);

  private final CleanupSchedule cleanup = new CleanupSchedule();

  /** Number of requests, including those that have ended since the last purge. */
  private int size;

  private boolean isReading;

  /**
   * Creates a feed without requests.
   *
   * @param skipped returns the commands that were not applied, at least up to the last applied
   *     entry
   */
  public ChangeFeed(
      CoreHandle coreHandle,
      Workers.Worker<EntryLoader.Task> loader,
      CursorCheck cursors,
      Supplier<SkippedCommands> skipped,
      Supplier<RefusedCommands> refused) {
    this.cursors = cursors;
    this.refused = refused;
    this.coreHandle = coreHandle;
    this.loader = loader;
    this.skipped = skipped;
  }

  /** Takes a new request. */
  public void begin(PendingFeedRead<?> request, RaftCore core) {
    cursors.refuseIfBeyondLog(request, request.next(), core);
    add(request);
  }

  private void add(PendingFeedRead<?> request) {
    if (cleanup.isDue(size, request)) {
      removeEnded(ready);
      removeEnded(waiting);
      size = ready.values().stream().mapToInt(List::size).sum()
          + waiting.values().stream().mapToInt(List::size).sum();
      cleanup.done(size);
    }
    size++;
    makeReady(request);
  }

  private void makeReady(PendingFeedRead<?> request) {
    ready.computeIfAbsent(request.next(), index -> new ArrayList<>()).add(request);
  }

  private static void removeEnded(Map<Long, List<PendingFeedRead<?>>> requests) {
    requests.values().removeIf(same -> {
      same.removeIf(PendingRequest::isEnded);
      return same.isEmpty();
    });
  }

  /** Ends a reading. These requests need a further one, because it has found no command. */
  public void onRead(List<PendingFeedRead<?>> unanswered) {
    isReading = false;
    unanswered.forEach(this::add);
  }

  /**
   * Starts the next reading, if there is a request for entries that the state machine has applied.
   *
   * @param appliedHere index of the last entry that was applied since the start, or 0. The core may
   *     not know it yet. It does not rise with a snapshot, but the index of the core does.
   */
  public void readNext(RaftCore core, long appliedHere) {
    if (isReading) {
      return;
    }
    long applied = Math.max(appliedHere, core.lastApplied());
    while (!waiting.isEmpty() && waiting.firstKey() <= applied) {
      waiting.pollFirstEntry().getValue().forEach(this::makeReady);
    }
    if (!ready.isEmpty()) {
      readNext(core, core.status(), applied);
    }
  }

  private void readNext(RaftCore core, CoreStatus status, long applied) {
    // A majority can commit an entry before this server has written it.
    long last = Math.min(applied, status.durableIndex());
    SkippedCommands left = skipped.get();
    RefusedCommands refusals = refused.get();
    long forgotten = Math.max(left.forgottenUntil(), refusals.forgottenUntil());
    long first = Math.max(status.base().index(), forgotten) + 1;
    LongPredicate isLeftOut = index -> left.contains(index) || refusals.contains(index);
    Iterator<Map.Entry<Long, List<PendingFeedRead<?>>>> arrivals =
        ready.entrySet().iterator();
    while (!isReading && arrivals.hasNext()) {
      Map.Entry<Long, List<PendingFeedRead<?>>> next = arrivals.next();
      long from = next.getKey();
      List<PendingFeedRead<?>> requests = next.getValue();
      arrivals.remove();
      size -= requests.size();
      requests.removeIf(PendingRequest::isEnded);
      boolean canCheck = from - 1 <= applied;
      if (canCheck) {
        requests.removeIf(request -> cursors.refuses(request, request.cursor()));
        Cursor checked = coreHandle.history().cursorAt(from - 1);
        requests.forEach(request -> request.moveTo(checked)); // Even an empty answer names it.
      }
      if (from < first) {
        requests.forEach(request -> request.refuse(new CompactedException(first)));
      } else if (from > last) {
        size += requests.size();
        waiting
            .computeIfAbsent(canCheck ? from : from - 1, index -> new ArrayList<>())
            .addAll(requests);
      } else if (!requests.isEmpty()) {
        isReading = loader.post(new ChangeFeedReader(
            coreHandle, from, last, core.versionAt(from), isLeftOut, requests, overdraft));
      }
    }
  }
}
