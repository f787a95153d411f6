// SPDX-License-Identifier: Apache-2.0
package io.quorate.memory;

import io.quorate.message.Message;
import io.quorate.spi.Transport;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A bounded queue of messages from one server to another. Only one thread at a time delivers
 * messages.
 *
 * <p>A sender that finds the queue empty starts the delivery. A sender that finds messages in the
 * queue leaves its message to the running delivery. So a receiver that answers immediately cannot
 * cause an endless recursion.
 */
final class MemoryLink {
  private static final long MAX_WAITING_BYTES = 32 << 20;
  private static final int MESSAGE_BYTES = 64;

  /**
   * Keeps the size, because weighing needs memory, and a delivery that fails would end the link.
   */
  private record Waiting(Message message, long bytes) {}

  private final Executor deliverer;
  private final Transport.Receiver target;
  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger waitingMessages = new AtomicInteger();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final ReentrantLock delivering = new ReentrantLock();

  /** Created in advance, because a sender that cannot start the delivery would end the link. */
  private final Runnable delivery = this::deliverWaiting;

  MemoryLink(Executor deliverer, Transport.Receiver target) {
    this.deliverer = deliverer;
    this.target = target;
  }

  void send(Message message) {
    long bytes = MESSAGE_BYTES + message.weight();
    long total = waitingBytes.addAndGet(bytes);
    if (total > MAX_WAITING_BYTES && total > bytes) {
      waitingBytes.addAndGet(-bytes);
      return;
    }
    try {
      waiting.add(new Waiting(message, bytes));
    } catch (OutOfMemoryError e) {
      waitingBytes.addAndGet(-bytes);
      throw e;
    }
    if (waitingMessages.getAndIncrement() == 0) {
      try {
        deliverer.execute(delivery);
      } catch (RejectedExecutionException _) {
        dropWaiting();
      }
    }
  }

  /**
   * Drops the waiting messages, because the executor refused the delivery. The next message tries
   * the executor again.
   */
  private void dropWaiting() {
    do {
      waitingBytes.addAndGet(-waiting.remove().bytes);
    } while (waitingMessages.decrementAndGet() != 0);
  }

  /** Delivers all waiting messages, whatever the receiver throws. Otherwise the link would end. */
  private void deliverWaiting() {
    do {
      Waiting next = waiting.remove();
      waitingBytes.addAndGet(-next.bytes);
      try {
        deliver(next.message);
      } catch (Throwable e) {
        report(e);
      }
    } while (waitingMessages.decrementAndGet() != 0);
  }

  private void deliver(Message message) {
    delivering.lock();
    try {
      target.receive(message);
    } finally {
      delivering.unlock();
    }
  }

  private static void report(Throwable failure) {
    try {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
    } catch (Throwable again) {
      // Without memory, the failure cannot be reported. The message is lost, as on any network.
    }
  }

  /**
   * Waits until the running call of the receiver ends. Returns immediately if the receiver itself
   * calls this method.
   */
  @SuppressWarnings("LockNotBeforeTry") // Waiting for the lock is the only purpose.
  void awaitDelivery() {
    delivering.lock();
    delivering.unlock();
  }
}
