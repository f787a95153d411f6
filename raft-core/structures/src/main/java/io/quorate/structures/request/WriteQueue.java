// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.Applied;
import io.quorate.OverloadedException;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.Result;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of a session in the order of their calls. The first transaction waits until the
 * version of the group is known, and later writes wait behind it. At all other times, the queue is
 * empty. Safe for use by any thread. The monitor is never held during a request or a callback.
 */
public final class WriteQueue {
  private static final long MAX_BYTES = 32 << 20;
  private static final int WRITE_OVERHEAD = 512;

  private record Write(
      Supplier<CompletableFuture<Applied<Result>>> request,
      long bytes,
      CompletableFuture<Void> passed,
      CompletableFuture<CompletableFuture<Applied<Result>>> sent) {}

  private final Group group;
  private final Scheduler scheduler;
  private final VersionGate gate;

  /** A future of the kind that the group returns. */
  private final CompletableFuture<?> probe;

  /** A write stays here until the group has it, so that no other thread overtakes it. */
  private final Queue<Write> waiting = new ConcurrentLinkedQueue<>();

  /** The latest question for the version, which all transactions share until its answer. */
  private CompletableFuture<Void> question = CompletableFuture.completedFuture(null);

  private long waitingBytes;
  private boolean isSending;

  public WriteQueue(
      Group group, Scheduler scheduler, VersionGate gate, CompletableFuture<?> probe) {
    this.probe = probe;
    this.group = group;
    this.scheduler = scheduler;
    this.gate = gate;
  }

  /** Sends a write whose version the group is known to have. */
  public CompletableFuture<Applied<Result>> propose(Command command) {
    return waiting.isEmpty()
        ? group.propose(command)
        : enqueue(command, CompletableFuture.completedFuture(null));
  }

  /** Sends a write once the group is known to have version 3. */
  public CompletableFuture<Applied<Result>> proposeAfterGate(Command command) {
    return gate.has(3) ? propose(command) : enqueue(command, askForVersion3());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The caller gets the inner future.
  private CompletableFuture<Applied<Result>> enqueue(
      Command command, CompletableFuture<Void> passed) {
    long bytes = (long) WRITE_OVERHEAD + Formats.COMMANDS.encode(command).size();
    Write write = new Write(
        () -> passed.thenCompose(open -> group.propose(command)),
        bytes,
        passed,
        probe.newIncompleteFuture());
    if (add(write)) {
      CompletableFuture<?> unused = passed.whenComplete((open, failure) -> {
        if (failure != null) {
          write.sent.completeExceptionally(failure); // Its caller may block the only free thread.
        }
      });
      sendDue();
    } else {
      write.sent.completeExceptionally(
          new OverloadedException("too many writes wait behind the first transaction"));
    }
    return write.sent.thenCompose(outcome -> outcome);
  }

  private CompletableFuture<Void> askForVersion3() {
    CompletableFuture<Void> asked = new CompletableFuture<>();
    synchronized (this) {
      if (!question.isDone()) {
        return question;
      }
      question = asked;
    }
    CompletableFuture<?> unused = Failures.attempt(() -> gate.pass(3))
        .whenComplete((open, failure) -> {
          if (failure == null) {
            asked.complete(null);
            sendDue();
          } else {
            asked.completeExceptionally(failure);
            // The gate may fail on the timer, which must never run the stages of the later writes.
            scheduler.leaseCallbacks().execute(this::sendDue);
          }
        });
    return asked;
  }

  private void sendDue() {
    for (Write write = beginFirst(); write != null; write = beginFirst()) {
      CompletableFuture<Applied<Result>> outcome;
      try {
        outcome = Failures.attempt(write.request);
      } finally {
        endFirst();
      }
      write.sent.complete(outcome);
    }
  }

  private synchronized boolean add(Write write) {
    if (waitingBytes + write.bytes > MAX_BYTES) {
      return false;
    }
    waiting.add(write);
    waitingBytes += write.bytes;
    return true;
  }

  private synchronized @Nullable Write beginFirst() {
    Write first = waiting.peek();
    if (isSending || first == null || !first.passed.isDone()) {
      return null;
    }
    isSending = true;
    return first;
  }

  private synchronized void endFirst() {
    waitingBytes -= waiting.remove().bytes;
    isSending = false;
  }
}
