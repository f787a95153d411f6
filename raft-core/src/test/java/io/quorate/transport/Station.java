// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.quorate.message.Message;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A started transport whose packets the test carries by hand. */
final class Station implements ByteTransport.Channel, Transport.Receiver {
  static final NodeId A = NodeId.of("a");
  static final NodeId B = NodeId.of("b");
  static final ClusterNumber SECRET = new ClusterNumber(1, 2);
  static final ClusterConfiguration MEMBERS = ClusterConfiguration.ofVoters(List.of(A, B));

  final Transport transport;
  final List<byte[]> sent = new ArrayList<>();

  /** The messages and secrets that the receiver has got. */
  final List<Object> received = new ArrayList<>();

  ByteTransport.Inbox inbox = (from, packet) -> {};
  long now;
  int failures;

  Station(ClusterView view) {
    transport = new ChannelTransport(view.self(), this, 2 << 20, () -> now);
    transport.update(GroupId.FIRST, view);
    assertDoesNotThrow(() -> transport.start(this));
  }

  static Station member(NodeId self) {
    return new Station(new ClusterView(self, SECRET, 4, MEMBERS));
  }

  /** Sends a message to the other one of a and b. */
  Message say(LogId log) {
    Message message = new TimeoutNow(log, transport.self(), transport.self().equals(A) ? B : A, 7);
    transport.send(List.of(message));
    return message;
  }

  /** Delivers the waiting packets, and returns them. */
  List<byte[]> flushTo(Station other) {
    List<byte[]> packets = List.copyOf(sent);
    sent.clear();
    packets.forEach(packet -> other.inbox.arrived(transport.self(), packet));
    return packets;
  }

  /** Delivers packets and their answers, and checks that the exchange ends. */
  void exchange(Station other) {
    flushTo(other);
    other.flushTo(this);
    flushTo(other);
    assertThat(other.sent).isEmpty();
  }

  @Override
  public void start(ByteTransport.Inbox given) {
    inbox = given;
  }

  @Override
  public void send(NodeId to, byte[] packet) throws IOException {
    if (failures-- > 0) {
      throw new IOException("no route");
    }
    sent.add(packet);
  }

  @Override
  public void close() {}

  @Override
  public void receive(Message message) {
    received.add(message);
  }

  @Override
  public void clusterTold(GroupId group, ClusterNumber cluster) {
    received.add(cluster);
  }
}
