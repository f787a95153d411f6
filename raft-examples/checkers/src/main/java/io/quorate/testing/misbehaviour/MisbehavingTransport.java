// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.message.Message;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.util.List;

/** A transport whose {@link #send} can misbehave. */
final class MisbehavingTransport implements Transport {
  private final Transport transport;
  private final MisbehaviourTrigger trigger;

  MisbehavingTransport(Transport transport, MisbehaviourTrigger trigger) {
    this.transport = transport;
    this.trigger = trigger;
  }

  @Override
  public NodeId self() {
    return transport.self();
  }

  @Override
  public void start(Receiver receiver) throws IOException {
    transport.start(receiver);
  }

  @Override
  public void send(List<Message> messages) {
    trigger.pass(UserCode.SEND);
    transport.send(messages);
  }

  @Override
  public void update(GroupId group, ClusterView view) {
    transport.update(group, view);
  }

  @Override
  public void forget(GroupId group) {
    transport.forget(group);
  }

  @Override
  public long maxEntryBytes() {
    return transport.maxEntryBytes();
  }

  @Override
  public void close() {
    transport.close();
    trigger.pass(UserCode.CLOSE_TRANSPORT);
  }
}
