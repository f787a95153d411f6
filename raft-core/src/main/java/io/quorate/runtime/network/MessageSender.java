// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.network;

import io.quorate.message.Message;
import io.quorate.message.types.Preview10;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.Transport;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends messages through the transport. If the transport throws, the messages are lost. Any network
 * may lose messages, and Raft repeats those that matter.
 */
public final class MessageSender {
  private static final SafeLogger LOG = SafeLogger.limited(MessageSender.class);
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Transport transport;
  private final Workers workers;
  private final BusyLinks busyLinks;
  private final Preview10 lastRelease = new Preview10();
  private final AtomicLong nextLogAt = new AtomicLong();
  private volatile Set<NodeId> refused = Set.of();

  public MessageSender(Transport transport, Workers workers) {
    this.transport = transport;
    this.workers = workers;
    this.busyLinks = new BusyLinks(workers);
  }

  /** Returns the links on which messages wait behind large ones. */
  public BusyLinks busyLinks() {
    return busyLinks;
  }

  /** Returns the translator, which must see the messages that arrive. */
  public Preview10 lastRelease() {
    return lastRelease;
  }

  /** Drops the messages to these servers from now on, and those to no others. */
  public void refuse(Set<NodeId> servers) {
    refused = servers;
  }

  public void send(List<Message> messages) {
    Set<NodeId> dropped = refused;
    sendEvenIfRefused(
        dropped.isEmpty()
            ? messages
            : messages.stream()
                .filter(message -> !dropped.contains(message.to()))
                .toList());
  }

  public void sendEvenIfRefused(List<Message> messages) {
    try {
      transport.send(lastRelease.forTransport(messages));
    } catch (Throwable e) {
      onFailure("the transport failed to send messages, which are lost", e);
    }
  }

  /** Passes this server's view of a group's cluster to the transport. */
  public void update(GroupId group, ClusterView view) {
    try {
      transport.update(group, view);
    } catch (Throwable e) {
      onFailure("the transport failed to update its view of the cluster", e);
    }
  }

  /** Tells the transport that this server has left a group. */
  public void forget(GroupId group) {
    try {
      transport.forget(group);
    } catch (Throwable e) {
      onFailure("the transport failed to forget " + group, e);
    }
  }

  private void onFailure(String what, Throwable failure) {
    long now = workers.nanoTime();
    long next = nextLogAt.get();
    if (now - next >= 0 && nextLogAt.compareAndSet(next, now + LOG_INTERVAL_NANOS)) {
      Failures.log(LOG, what, failure);
    }
  }
}
