// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.feature.MemberPings.INTERVAL_NANOS;
import static io.quorate.runtime.feature.PingedMember.VALID_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.feature.MemberPings.Ended;
import io.quorate.runtime.feature.MemberPings.Members;
import io.quorate.runtime.network.MessageSender;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MemberPingsTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final FakeTransport transport = new FakeTransport(A);
  private final MemberPings pings =
      new MemberPings(A, workers, new MessageSender(transport, workers));

  @BeforeEach
  void start() {
    pings.start((failure, tasks) -> {
      throw new AssertionError(failure);
    });
    pings.post(new Members(GroupId.FIRST, List.of(A, B, C)));
    pings.post(new Members(new GroupId(1), List.of(A, B)));
    workers.runAll();
  }

  @Test
  @DisplayName("pings each member once for all groups")
  void asks() {
    assertThat(transport.takeSent())
        .filteredOn(Ping.class::isInstance)
        .extracting(Message::to)
        .containsExactly(B, C);
    answer(B, 0);
    assertThat(pings.answers(B)).isTrue();
    assertThat(pings.answers(C)).isFalse();
    assertThat(pings.isAbsent(C)).isFalse();
  }

  @Test
  @DisplayName("the work of a round does not grow with groups whose members stay the same")
  void idleGroups() {
    AtomicInteger reads = new AtomicInteger();
    List<NodeId> members = new AbstractList<>() {
      @Override
      public NodeId get(int index) {
        reads.incrementAndGet();
        return B;
      }

      @Override
      public int size() {
        return 1;
      }
    };
    pings.post(new Members(new GroupId(2), members));
    workers.pass(INTERVAL_NANOS);
    transport.takeSent();
    reads.set(0);
    workers.pass(INTERVAL_NANOS);
    assertThat(transport.takeSent())
        .filteredOn(Ping.class::isInstance)
        .extracting(Message::to)
        .containsExactly(B, C);
    assertThat(reads).hasValue(0);
  }

  @Test
  @DisplayName("an answer counts for three seconds after its ping")
  void expires() {
    workers.pass(VALID_NANOS - 1);
    answer(B, 0);
    assertThat(pings.answers(B)).isTrue();
    workers.pass(1);
    assertThat(pings.answers(B)).isFalse();
    assertThat(pings.isAbsent(B)).isTrue();
  }

  @Test
  @DisplayName("an answer ends with its process, and a late answer does not bring it back")
  void processEnds() {
    answer(B, 0);
    workers.pass(1);
    pings.post(new Ended(B));
    answer(B, 0);
    assertThat(pings.answers(B)).isFalse();
    workers.pass(INTERVAL_NANOS);
    answer(B, INTERVAL_NANOS);
    assertThat(pings.answers(B)).isTrue();
  }

  @Test
  @DisplayName("ignores answers to pings that it has not sent, and forgets former members")
  void strayAnswers() {
    NodeId stranger = NodeId.of("stranger");
    answer(stranger, 0);
    answer(B, 1);
    answer(C, 0);
    pings.post(new Members(GroupId.FIRST, List.of()));
    transport.takeSent();
    workers.pass(INTERVAL_NANOS);
    assertThat(transport.takeSent())
        .filteredOn(Ping.class::isInstance)
        .extracting(Message::to)
        .containsExactly(B);
    assertThat(List.of(stranger, B, C)).noneMatch(pings::answers);
  }

  private void answer(NodeId from, long askedAt) {
    pings.onResponse(new PingResponse(from, A, askedAt, Ping.PROTOCOL));
    workers.runAll();
  }
}
