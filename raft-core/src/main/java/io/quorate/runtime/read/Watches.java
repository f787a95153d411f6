// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.OverloadedException;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The waiting watches of one node. A watch whose condition has named a key sleeps until the state
 * machine names that key, and any other watch until the next change. Then it joins a queue.
 *
 * <p>Only the applier uses an object. Design: {@code docs/design/core-and-runtime.md}.
 *
 * <p>Only the hash of a key is kept. So a watch has a fixed size, and no {@code equals} runs inside
 * {@code apply} on only those servers that have watches.
 *
 * <p>A named key only moves its watches to a queue. Their conditions run after the batch, when a
 * database has committed it and no failed command is open.
 *
 * <p>There are two queues, each with its own sixteenth of the time. Keys with at most 32 watches
 * have one. Crowded keys, watches without a key, and all watches after a restore share the other.
 */
public final class Watches {
  /** Number of watches of one key beyond which they would hold up those of other keys. */
  static final int MAX_PROMPT = 32;

  /** The watches of the node whose applier runs on this thread. */
  private static final ThreadLocal<@Nullable Watches> CURRENT = new ThreadLocal<>();

  /** Sleeping watches by the hash of their key. Two keys with one hash cost a needless look. */
  private final Map<Integer, List<PendingWatch<?>>> named = new HashMap<>();

  private final List<PendingWatch<?>> unnamed = new ArrayList<>();

  /** The queue for keys with few watches. */
  private final WatchQueue prompt;

  private final WatchQueue crowded;
  private final CleanupSchedule cleanup = new CleanupSchedule();

  /** Number of watches that sleep or wait in a queue, including the ended ones. */
  private int size;

  /** What the running condition has named. */
  private Awaited awaited = Awaited.NOTHING;

  private int awaitedHash;

  private enum Awaited {
    NOTHING,
    ONE_KEY,
    SEVERAL_KEYS
  }

  /**
   * Creates an object without watches.
   *
   * @param isClosed tells whether no further code of the application may begin
   */
  public Watches(Workers workers, BooleanSupplier isClosed) {
    prompt = new WatchQueue(workers, isClosed, this::lookAgain);
    crowded = new WatchQueue(workers, isClosed, this::lookAgain);
  }

  /**
   * Creates a watch, and charges its weight to both budgets. Safe for use by any thread.
   *
   * @param own budget of the watches alone, so that they leave room for other requests
   * @throws OverloadedException if there is no room
   */
  public static <T> PendingWatch<T> create(
      Supplier<Optional<T>> condition, ByteBudget own, ByteBudget all, long now, long deadline) {
    if (all.isScarce(PendingWatch.WEIGHT)) {
      throw new OverloadedException("the requests and watches of all groups use half of their part"
          + " of RaftServer.Builder.memoryBytes");
    }
    if (!own.take(PendingWatch.WEIGHT)) {
      throw new OverloadedException("the waiting watches use half of RaftConfig.maxPendingBytes");
    }
    if (!all.take(PendingWatch.WEIGHT)) {
      own.giveBack(PendingWatch.WEIGHT);
      throw all.refusal(PendingWatch.WEIGHT);
    }
    Runnable onEnd = () -> {
      own.giveBack(PendingWatch.WEIGHT);
      all.giveBack(PendingWatch.WEIGHT);
    };
    return new PendingWatch<>(condition, onEnd, now, deadline);
  }

  /**
   * Directs the keys that code on this thread names to these watches. Returns the former ones,
   * which the caller must put back, because many nodes share a thread.
   */
  public static @Nullable Watches setCurrent(@Nullable Watches watches) {
    Watches former = CURRENT.get();
    CURRENT.set(watches);
    return former;
  }

  /** Notes that the state machine on this thread changes the key with this hash. */
  public static void onChanged(int hash) {
    Watches current = CURRENT.get();
    if (current != null && !current.named.isEmpty()) {
      current.wake(hash);
    }
  }

  /** Notes that the condition on this thread waits for the key with this hash. */
  public static void onAwaited(int hash) {
    Watches current = CURRENT.get();
    if (current == null) {
      return;
    }
    if (current.awaited == Awaited.NOTHING) {
      current.awaited = Awaited.ONE_KEY;
      current.awaitedHash = hash;
    } else if (current.awaitedHash != hash) {
      current.awaited = Awaited.SEVERAL_KEYS;
    }
  }

  /** Runs the condition of a new watch, and keeps the watch if it does not hold. */
  public void begin(PendingWatch<?> watch) {
    if (cleanup.isDue(size, watch)) {
      named.values().forEach(this::removeEnded);
      named.values().removeIf(List::isEmpty);
      removeEnded(unnamed);
      removeEnded(prompt.due);
      removeEnded(crowded.due);
      cleanup.done(size);
    }
    look(watch);
  }

  /** Notes that entries have changed the state. */
  public void onChange() {
    if (!unnamed.isEmpty()) {
      crowded.due.addAll(unnamed);
      unnamed.clear();
    }
  }

  /** Notes that a snapshot has replaced the state, so any key may have changed. */
  public void onRestored() {
    named.values().forEach(crowded.due::addAll);
    named.clear();
    onChange();
  }

  /** Runs conditions, if it is their turn. Returns the time of the next call, or Long.MAX_VALUE. */
  public long onTime(long now) {
    return Math.min(prompt.onTime(now), crowded.onTime(now));
  }

  private void wake(int hash) {
    List<PendingWatch<?>> woken = named.remove(hash);
    if (woken != null) {
      removeEnded(woken);
      (woken.size() <= MAX_PROMPT ? prompt : crowded).due.addAll(woken);
    }
  }

  private void removeEnded(Collection<PendingWatch<?>> watches) {
    size -= watches.size();
    watches.removeIf(PendingRequest::isEnded);
    size += watches.size();
  }

  private boolean lookAgain(PendingWatch<?> watch) {
    size--;
    return look(watch);
  }

  private boolean look(PendingWatch<?> watch) {
    awaited = Awaited.NOTHING;
    if (!watch.look()) {
      return false;
    }
    size++;
    return awaited == Awaited.ONE_KEY
        ? named.computeIfAbsent(awaitedHash, _ -> new ArrayList<>(1)).add(watch)
        : unnamed.add(watch);
  }
}
