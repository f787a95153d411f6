// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import io.quorate.concurrent.Waits;
import io.quorate.message.Message;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A receiver that stores all messages, and checks the rules for every receiver. All messages are
 * for this server. None arrives after the transport is closed. The messages of one sender arrive
 * one after the other.
 */
final class Inbox implements Transport.Receiver {
  private final NodeId self;
  private final Consumer<Message> first;
  private final LinkedBlockingQueue<Message> arrived = new LinkedBlockingQueue<>();
  private final Set<NodeId> beingReceived = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<ClusterNumber> told = new CompletableFuture<>();
  private volatile boolean closed;
  private volatile @Nullable String violation;

  /**
   * Creates an empty inbox.
   *
   * @param first gets each message on the transport's thread, before the inbox stores it
   */
  Inbox(NodeId self, Consumer<Message> first) {
    this.self = self;
    this.first = first;
  }

  @Override
  public void receive(Message message) {
    if (closed) {
      violation = message + " was delivered after the transport was closed";
    }
    if (!message.to().equals(self)) {
      violation = message + " was delivered to " + self;
    }
    if (!beingReceived.add(message.from())) {
      violation = message + " was delivered together with another one of " + message.from();
    }
    first.accept(message);
    beingReceived.remove(message.from());
    arrived.add(message);
  }

  @Override
  public void clusterTold(GroupId group, ClusterNumber cluster) {
    told.complete(cluster);
  }

  /** Returns the cluster number that the transport has reported, or null if none comes in time. */
  @Nullable
  ClusterNumber awaitTold(long millis) throws Exception {
    try {
      return Waits.get(told, millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      return null;
    }
  }

  /** From now on, each message that arrives is a violation. */
  void transportIsClosed() {
    closed = true;
  }

  /** Removes messages up to the first wanted one. Returns it, or null if it comes too late. */
  @Nullable
  Message poll(Predicate<Message> wanted, long millis) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    Message message;
    do {
      message = arrived.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    } while (message != null && !wanted.test(message));
    return message;
  }

  /** Returns the number of stored messages. */
  int size() {
    return arrived.size();
  }

  /** Fails if a message has broken a rule. */
  void assertNoViolation() {
    if (violation != null) {
      throw new AssertionError(violation);
    }
  }
}
