// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport;

import static io.quorate.transport.Station.A;
import static io.quorate.transport.Station.B;
import static io.quorate.transport.Station.MEMBERS;
import static io.quorate.transport.Station.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules that the contract of all transports does not cover. */
class ByteTransportTest {
  private static final ClusterConfiguration ONLY_B = ClusterConfiguration.ofVoters(List.of(B));

  private final Station a = Station.member(A);

  private static Station empty(long disk, ClusterConfiguration seeds) {
    return new Station(new ClusterView(B, ClusterNumber.UNKNOWN, disk, seeds, true));
  }

  @Test
  @DisplayName("a new server learns the secret although a question and an answer are lost")
  void losses() {
    Station b = empty(8, ClusterConfiguration.EMPTY);
    a.say(LogId.FIRST);
    a.flushTo(b);
    b.sent.clear();
    a.say(LogId.FIRST);
    a.flushTo(b);
    b.flushTo(a);
    a.sent.clear();
    assertThat(b.received).isEmpty();

    a.say(LogId.FIRST);
    a.exchange(b);
    assertThat(b.received).containsExactly(SECRET);
  }

  @Test
  @DisplayName("an answer to an earlier disk tells no secret")
  void lateAnswer() {
    Station earlier = empty(8, MEMBERS);
    earlier.say(LogId.FIRST);
    earlier.flushTo(a);
    Station later = empty(12, MEMBERS);
    assertThat(a.flushTo(later)).hasSize(1);
    assertThat(later.received).isEmpty();
  }

  @Test
  @DisplayName("a server that is no member is neither heard nor told the secret")
  void noMember() {
    Station alone =
        new Station(new ClusterView(A, SECRET, 4, ClusterConfiguration.ofVoters(List.of(A))));
    Station b = empty(8, MEMBERS);
    b.say(LogId.FIRST);
    b.flushTo(alone);
    assertThat(alone.sent).isEmpty();
    assertThat(alone.received).isEmpty();
  }

  @Test
  @DisplayName("no message is lost while the secret becomes final")
  void secretInConfiguration() {
    Station b = empty(8, MEMBERS.withCluster(SECRET));
    Message message = a.say(LogId.FIRST);
    a.flushTo(b);
    assertThat(b.received).containsExactly(SECRET, message);
  }

  @Test
  @DisplayName("a wiped seed learns of its cluster although the group sends nothing")
  void wipedSeed() {
    Station b = empty(8, ONLY_B);
    assertThat(b.transport.listenTime(GroupId.FIRST, List.of(B), Duration.ZERO)).hasSeconds(3);
    a.say(LogId.OF_SERVER);
    a.exchange(b);
    assertThat(b.received).contains(SECRET);
  }

  @Test
  @DisplayName("a group that starts later asks the known servers at once")
  void laterGroup() {
    Station b = Station.member(B);
    b.transport.forget(GroupId.FIRST);
    a.say(LogId.OF_SERVER);
    a.flushTo(b);
    b.now += TimeUnit.SECONDS.toNanos(3);
    assertThat(b.transport.listenTime(GroupId.FIRST, List.of(A, B), Duration.ofMillis(5)))
        .hasMillis(5);
    assertThat(b.transport.listenTime(GroupId.FIRST, List.of(B), Duration.ZERO)).hasSeconds(3);
    b.transport.update(GroupId.FIRST, new ClusterView(B, ClusterNumber.UNKNOWN, 8, ONLY_B, true));
    b.exchange(a);
    assertThat(b.received).contains(SECRET);
  }

  @Test
  @DisplayName("servers of two clusters hear nothing of each other, and both report it for a while")
  void twoClusters() {
    Station b = new Station(new ClusterView(B, new ClusterNumber(3, 4), 8, MEMBERS));
    a.say(LogId.FIRST);
    a.say(LogId.OF_SERVER);
    a.exchange(b);
    for (Station station : List.of(a, b)) {
      assertThat(station.received).isEmpty();
      assertThat(station.transport.findings()).map(Finding::kind).containsExactly("two-clusters");
      station.now += Peer.CONFLICT_NANOS;
      assertThat(station.transport.findings()).isEmpty();
    }
  }

  @Test
  @DisplayName("a packet that is damaged, cut, misdelivered or from another sender is dropped")
  void badPackets() {
    Station b = Station.member(B);
    Message message = a.say(LogId.FIRST);
    byte[] packet = a.sent.get(0);
    for (int i = 0; i < packet.length; i++) {
      byte[] damaged = packet.clone();
      damaged[i]++;
      b.inbox.arrived(A, damaged);
      b.inbox.arrived(A, Arrays.copyOf(packet, i));
    }
    b.inbox.arrived(NodeId.of("c"), packet);
    a.inbox.arrived(A, packet);
    Bytes content = MessageCodec.encode(message);
    b.inbox.arrived(
        A,
        new Packet(Packet.MESSAGE, GroupId.OF_SERVER, A, B, Packet.Credentials.NONE, content)
            .toBytes());
    b.inbox.arrived(
        A,
        new Packet(99, GroupId.FIRST, A, B, Packet.fromBytes(packet).credentials(), content)
            .toBytes());
    assertThat(a.received).isEmpty();
    assertThat(b.received).isEmpty();

    a.flushTo(b);
    assertThat(b.received).containsExactly(message);
  }

  @Test
  @DisplayName("a failure of the channel or an oversized message loses only that message")
  void failures() {
    Message largest =
        new StatusResponse(A, B, 1, Bytes.wrap(new byte[(int) a.transport.maxEntryBytes()]));
    Message oversized = new StatusResponse(A, B, 1, Bytes.wrap(new byte[2 << 20]));
    a.failures = 1;
    a.transport.send(List.of(largest, oversized, largest));
    assertThat(a.sent).hasSize(1);
    assertThatThrownBy(() -> ByteTransport.of(A, a, 1 << 20)).hasMessageContaining("at least");
  }

  @Test
  @DisplayName(
      "a wiped seed goes on listening while a member calls, although its questions are lost")
  void calledSeed() {
    Station b = empty(8, ONLY_B);
    a.say(LogId.FIRST);
    a.flushTo(b);
    assertThat(b.received)
        .containsExactly(new SeedReport(LogId.FIRST, A, B, 0, ClusterConfiguration.EMPTY, true));
  }
}
