// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.core.api.Input;
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.network.ServerContacts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two servers tell each other which replicas they run, although one of them forgets the other. */
@Tag("slow")
class HeartbeatNumbersTest {
  private static final GroupId FIRST = new GroupId(1);
  private static final GroupId SECOND = new GroupId(2);

  private final SteppedWorkers workers = new SteppedWorkers();
  private final End a = new End(A, 1000);
  private final End b = new End(B, 2000);

  /** One of the two servers. */
  private final class End {
    final FakeTransport transport;
    final HeartbeatExchange neighbours;

    /** Last input of each group. */
    final Map<GroupId, Input> told = new HashMap<>();

    End(NodeId self, long life) {
      transport = new FakeTransport(self);
      neighbours = new HeartbeatExchange(
          transport.self(),
          life,
          RaftConfig.DEFAULT,
          workers,
          new MessageSender(transport, workers),
          new ServerContacts(),
          told::put,
          rule -> {});
      // The first heartbeat leaves before the second group has started.
      neighbours.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of(A, B))));
      neighbours.handle(List.of(new HeartbeatExchange.Members(SECOND, List.of(A, B))));
    }

    ServerHeartbeat nextHeartbeat() {
      transport.takeSent();
      workers.stall(RaftConfig.DEFAULT.heartbeatInterval().toNanos());
      neighbours.handle(List.of());
      return (ServerHeartbeat) transport.takeSent().get(0);
    }

    void hear(ServerHeartbeat heartbeat) {
      neighbours.handle(List.of(new HeartbeatExchange.Heard(heartbeat)));
    }
  }

  @Test
  @DisplayName("a repeated heartbeat does not hide later changes after a server was forgotten")
  void repeatedHeartbeat() {
    ServerHeartbeat first = a.nextHeartbeat();
    ServerHeartbeat repeated = a.nextHeartbeat();
    b.hear(first);
    ServerHeartbeat answer = b.nextHeartbeat();
    b.neighbours.handle(List.of(new HeartbeatExchange.Ended(A)));
    ServerHeartbeat forgotten = b.nextHeartbeat();
    b.hear(repeated);

    a.hear(answer);
    a.neighbours.handle(List.of(new HeartbeatExchange.Stopped(FIRST)));
    a.hear(forgotten);
    for (int i = 0; i < 3; i++) {
      b.hear(a.nextHeartbeat());
      a.hear(b.nextHeartbeat());
    }
    assertThat(b.told)
        .containsEntry(FIRST, new Input.MembersLost(List.of(A)))
        .containsEntry(SECOND, new Input.MembersLost(List.of()));
  }

  @Test
  @DisplayName("an answer to an earlier process does not count for the changes of the next one")
  void answerToEarlierProcess() {
    b.hear(a.nextHeartbeat());
    ServerHeartbeat late = b.nextHeartbeat();
    End restarted = new End(A, 3000);
    restarted.hear(late);
    b.hear(restarted.nextHeartbeat());
    assertThat(b.told).containsEntry(FIRST, new Input.MembersLost(List.of()));
  }

  @Test
  @DisplayName("changes for a server that does not answer need a limited amount of memory")
  void limit() {
    for (int i = 0; i < 200_000; i++) {
      a.neighbours.handle(List.of(
          new HeartbeatExchange.Stopped(FIRST),
          new HeartbeatExchange.Members(FIRST, List.of(A, B))));
    }
    for (int i = 0; i < 200; i++) {
      b.hear(a.nextHeartbeat());
      a.hear(b.nextHeartbeat());
    }
    assertThat(a.nextHeartbeat().changes()).isEmpty();
    assertThat(b.told).containsEntry(FIRST, new Input.MembersLost(List.of()));
  }
}
