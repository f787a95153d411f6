// SPDX-License-Identifier: Apache-2.0
package io.quorate.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.message.Message;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MemoryNetworkTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final ClusterConfiguration VOTERS = ClusterConfiguration.ofVoters(List.of(A, B));

  private final MemoryNetwork network = new MemoryNetwork();
  private final Transport a = network.transport(A);
  private final Transport b = network.transport(B);

  @Test
  @DisplayName("drops messages in both directions while a link is cut")
  void cuts() throws IOException {
    List<Message> arrived = new ArrayList<>();
    letThemHearEachOther();
    a.start(arrived::add);
    b.start(arrived::add);

    network.cut(A, B);
    a.send(List.of(message(A, B, 1)));
    b.send(List.of(message(B, A, 2)));
    assertThat(arrived).isEmpty();

    network.heal();
    a.send(List.of(message(A, B, 3)));
    b.send(List.of(message(B, A, 4)));
    assertThat(arrived).containsExactly(message(A, B, 3), message(B, A, 4));
  }

  @Test
  @DisplayName("tells the number of a cluster only to a server that has said what it knows")
  void tellsNothingWithoutView() throws IOException {
    List<ClusterNumber> told = new ArrayList<>();
    ClusterNumber number = new ClusterNumber(1, 2);
    a.update(GroupId.FIRST, new ClusterView(A, number, 0, VOTERS));
    a.start(message -> {});
    b.start(new Transport.Receiver() {
      @Override
      public void receive(Message message) {}

      @Override
      public void clusterTold(GroupId group, ClusterNumber cluster) {
        told.add(cluster);
      }
    });

    a.send(List.of(message(A, B, 1)));
    assertThat(told).isEmpty();

    b.update(GroupId.FIRST, ClusterView.ofNewServer(B));
    a.send(List.of(message(A, B, 2)));
    assertThat(told).containsExactly(number);
  }

  @Test
  @DisplayName("delivers the next messages after a receiver has thrown an error")
  void continuesAfterError() throws IOException {
    List<Message> arrived = new ArrayList<>();
    letThemHearEachOther();
    a.start(message -> {});
    b.start(message -> {
      arrived.add(message);
      throw new AssertionError("thrown by a test");
    });
    Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
      throw new IllegalStateException("the handler fails too");
    });
    try {
      a.send(List.of(message(A, B, 1), message(A, B, 2)));
      a.send(List.of(message(A, B, 3)));
    } finally {
      Thread.currentThread().setUncaughtExceptionHandler(null);
    }
    assertThat(arrived).containsExactly(message(A, B, 1), message(A, B, 2), message(A, B, 3));
  }

  @Test
  @DisplayName("refuses a second transport of a node while the first transport is open")
  void refusesTwins() throws IOException {
    a.start(message -> {});
    assertThatThrownBy(() -> network.transport(A).start(message -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("node a is already on this network");
  }

  @Test
  @DisplayName("refuses to send a message of another node")
  void refusesForeignSender() {
    assertThatThrownBy(() -> a.send(List.of(message(B, A, 1))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName("loses no message while a server learns the number of its cluster")
  void deliversWhileTheNumberIsLearned() throws Exception {
    ClusterNumber number = new ClusterNumber(7, 7);
    AtomicInteger arrived = new AtomicInteger();
    a.start(message -> {});
    b.start(message -> arrived.incrementAndGet());
    int groups = 20_000;
    for (int i = 1; i <= groups; i++) {
      GroupId group = new GroupId(i);
      a.update(group, new ClusterView(A, number, 0, VOTERS));
      b.update(group, new ClusterView(B, ClusterNumber.UNKNOWN, 0, VOTERS));
    }
    AtomicInteger sent = new AtomicInteger();
    Thread learner = new Thread(() -> {
      for (int i = 1; i <= groups; i++) {
        while (sent.get() < i) {
          Thread.onSpinWait();
        }
        b.update(new GroupId(i), new ClusterView(B, number, 0, VOTERS));
      }
    });
    learner.start();
    for (int i = 1; i <= groups; i++) {
      sent.set(i);
      a.send(
          List.of(new RequestVoteResponse(new LogId(new GroupId(i), Fork.NONE), A, B, 1, true, 0)));
    }
    learner.join();
    assertThat(arrived).hasValue(groups);
  }

  private void letThemHearEachOther() {
    a.update(GroupId.FIRST, new ClusterView(A, ClusterNumber.UNKNOWN, 0, VOTERS));
    b.update(GroupId.FIRST, new ClusterView(B, ClusterNumber.UNKNOWN, 0, VOTERS));
  }

  private static Message message(NodeId from, NodeId to, long term) {
    return new RequestVoteResponse(LogId.FIRST, from, to, term, true, 0);
  }
}
