// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.spi.Transport;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the sent messages. Tests deliver the received ones. */
public final class FakeTransport implements Transport {
  /** An address at which others could not connect. */
  public static final String UNREACHABLE = "unreachable";

  private final NodeId self;
  private final List<Message> sent = new ArrayList<>();
  private @Nullable Receiver receiver;
  private @Nullable Throwable failure;
  private @Nullable RuntimeException closeFailure;
  private boolean closed;

  /** Groups that the transport knows. */
  final Set<GroupId> groups = new HashSet<>();

  /** Number of times that a check of the health has asked for findings. */
  int checks;

  public FakeTransport(NodeId self) {
    this.self = self;
  }

  @Override
  public NodeId self() {
    return self;
  }

  @Override
  public void start(Receiver receiver) {
    this.receiver = receiver;
  }

  @Override
  public synchronized void send(List<Message> messages) {
    sent.addAll(messages);
    fail();
  }

  @Override
  public void update(GroupId group, ClusterView view) {
    groups.add(group);
    fail();
  }

  @Override
  public void forget(GroupId group) {
    groups.remove(group);
  }

  @Override
  public void checkAddress(NodeId member, String address) {
    if (address.equals(UNREACHABLE)) {
      throw new IllegalArgumentException(address);
    }
  }

  @Override
  public List<Finding> findings() {
    checks++;
    return List.of();
  }

  private void fail() {
    if (failure instanceof Error error) {
      throw error;
    } else if (failure instanceof RuntimeException exception) {
      throw exception;
    }
  }

  /** Makes {@link #send} and {@link #update} throw this failure after they have done their work. */
  public void failWith(Throwable failure) {
    this.failure = failure;
  }

  /** Makes {@link #close} throw this failure after it has done its work. */
  void failCloseWith(RuntimeException failure) {
    this.closeFailure = failure;
  }

  /** Passes a message to the node, as if it had arrived. */
  public void deliver(Message message) {
    if (receiver != null && !closed) {
      receiver.receive(message);
    }
  }

  /** Passes a request of an operator to the node. Returns the answers, which may come later. */
  public List<Bytes> request(Bytes request) {
    List<Bytes> answers = new ArrayList<>();
    if (receiver != null) {
      receiver.request(request, ClientRole.OPERATOR, answers::add);
    }
    return answers;
  }

  /** Asks the server whether it has stored a log of a group. */
  boolean hasLog(GroupId group) {
    return receiver != null && receiver.hasLog(group);
  }

  /** Tells the node the number of its cluster, as if another server had sent the number. */
  void tellCluster(GroupId group, ClusterNumber cluster) {
    if (receiver != null) {
      receiver.clusterTold(group, cluster);
    }
  }

  /** Returns the messages that were sent since the last call. */
  public synchronized List<Message> takeSent() {
    List<Message> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    if (closeFailure != null) {
      throw closeFailure;
    }
  }
}
