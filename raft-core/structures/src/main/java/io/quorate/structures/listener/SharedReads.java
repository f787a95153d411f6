// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import static java.util.Objects.requireNonNull;

import io.quorate.concurrent.MemoryRetry;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.state.Page;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The reads of the listeners of one process, and the budget for the answers that wait for a thread.
 * Safe for use by any thread.
 *
 * <p>Listeners with the same question share a read, but only one that has not been sent, so each
 * answer is linearizable. Few reads are in flight, because each may copy a megabyte on the thread
 * that applies commands. An answer leaves the budget when its last listener has a thread, so a
 * listener that blocks holds up nobody else.
 */
public final class SharedReads {
  public static final int MAX_IN_FLIGHT = 16;

  /** Size of the waiting values from which no further read starts. */
  public static final long MAX_WAITING_BYTES = 16 << 20;

  private static final int KEY_OVERHEAD = 128;

  /** An answer with the keys of its page, if it has one. */
  record Answer(Result result, List<Page.Key> keys) {
    static Answer to(Question question, Result result) {
      boolean isPage = question instanceof Question.Entries || question instanceof Question.Changes;
      return new Answer(result, isPage ? Page.keysIn(requireNonNull(result.value())) : List.of());
    }

    long bytes() {
      return (long) KEY_OVERHEAD * keys.size()
          + (result.value() == null ? 0 : result.value().size());
    }
  }

  private final Group group;
  private final Runnable planSend;
  private final Consumer<Runnable> execute;
  private final BiConsumer<Answer, List<Runnable>> delivery =
      MemoryRetry.biConsumer(this::chargeAndExecute);

  // Guarded by this.
  private final Map<Question, Set<ListenerLifecycle>> asked = new LinkedHashMap<>();
  private final Map<ListenerLifecycle, Question> questions = new HashMap<>();
  private final Set<Question> inFlight = new HashSet<>();
  private long waitingBytes;
  private boolean isSendPlanned;

  public SharedReads(Group group, Scheduler scheduler) {
    this.group = group;
    this.planSend = scheduler.trigger(this::send);
    this.execute = MemoryRetry.consumer(call -> scheduler.callbacks().execute(call));
  }

  /** Asks for a listener that has no other question, and no call under way. */
  void ask(Question question, ListenerLifecycle listener) {
    synchronized (this) {
      if (!listener.isClosed()) {
        asked.computeIfAbsent(question, first -> new LinkedHashSet<>()).add(listener);
        questions.put(listener, question);
      }
    }
    sendSoon();
  }

  synchronized void withdraw(ListenerLifecycle listener) {
    Question question = questions.remove(listener);
    Set<ListenerLifecycle> others = asked.get(question);
    if (others != null && others.remove(listener) && others.isEmpty()) {
      asked.remove(question);
    }
  }

  synchronized boolean hasRoom() {
    return waitingBytes < MAX_WAITING_BYTES;
  }

  /**
   * Runs the calls that share an answer on the threads for listeners. Waits if the heap is full,
   * because a listener without its call would never ask again.
   */
  void deliver(Answer answer, List<Runnable> calls) {
    if (!calls.isEmpty()) {
      delivery.accept(answer, calls);
    }
  }

  /** Allocates before it charges, so that it can be repeated. */
  private void chargeAndExecute(Answer answer, List<Runnable> calls) {
    AtomicInteger waiting = new AtomicInteger(calls.size());
    List<Runnable> counted = new ArrayList<>(calls);
    counted.replaceAll(call -> counted(call, waiting, answer.bytes()));
    charge(answer.bytes());
    counted.forEach(execute);
  }

  private Runnable counted(Runnable call, AtomicInteger waiting, long bytes) {
    return () -> {
      if (waiting.decrementAndGet() == 0) {
        charge(-bytes);
      }
      call.run();
    };
  }

  private void charge(long bytes) {
    synchronized (this) {
      waitingBytes += bytes;
    }
    sendSoon();
  }

  private void sendSoon() {
    synchronized (this) {
      if (isSendPlanned || !maySend()) {
        return;
      }
      isSendPlanned = true;
    }
    planSend.run();
  }

  private boolean maySend() {
    return !asked.isEmpty() && inFlight.size() < MAX_IN_FLIGHT && hasRoom();
  }

  private void send() {
    takeDue().forEach((question, listeners) -> {
      CompletableFuture<?> _ = Failures.attempt(() -> group.read(question))
          .thenApply(result -> Answer.to(question, result))
          .thenAccept(answer -> deliver(
              answer, listeners.stream().map(each -> each.callFor(answer)).toList()))
          .whenComplete((done, failure) -> {
            try {
              if (failure != null) {
                listeners.forEach(each -> each.onFailure(failure));
              }
            } finally {
              onAnswered(question);
            }
          });
    });
  }

  private synchronized Map<Question, Set<ListenerLifecycle>> takeDue() {
    isSendPlanned = false;
    Map<Question, Set<ListenerLifecycle>> due = new LinkedHashMap<>();
    for (var all = asked.entrySet().iterator(); all.hasNext() && maySend(); ) {
      Map.Entry<Question, Set<ListenerLifecycle>> next = all.next();
      if (inFlight.add(next.getKey())) {
        due.put(next.getKey(), next.getValue());
        next.getValue().forEach(questions::remove);
        all.remove();
      }
    }
    return due;
  }

  private void onAnswered(Question question) {
    synchronized (this) {
      inFlight.remove(question);
    }
    sendSoon();
  }
}
