// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.core.api.Input;
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.message.types.ServerHeartbeat.Change;
import io.quorate.model.GroupId;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.network.ServerContacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** News about other servers that the groups of a server receive. */
class HeartbeatExchangeTest {
  private static final GroupId FIRST = new GroupId(1);
  private static final GroupId SECOND = new GroupId(2);
  private static final Input LOST = new Input.MembersLost(List.of(B));
  private static final Input RUNS = new Input.MembersLost(List.of());

  private final SteppedWorkers workers = new SteppedWorkers();
  private final FakeTransport transport = new FakeTransport(A);

  /** Last input of each group. */
  private final Map<GroupId, Input> told = new HashMap<>();

  private final ServerContacts contacts = new ServerContacts();
  private final List<SpreadRule> followed = new ArrayList<>();

  private final HeartbeatExchange exchange = new HeartbeatExchange(
      transport.self(),
      1,
      RaftConfig.DEFAULT,
      workers,
      new MessageSender(transport, workers),
      contacts,
      told::put,
      followed::add);

  private void heartbeat(long life, List<Change> changes, long last, long heard) {
    exchange.handle(List.of(new HeartbeatExchange.Heard(
        new ServerHeartbeat(B, A, life, changes, last, heard, 0, 0, false))));
  }

  /** Returns the next heartbeat to the other server. */
  private ServerHeartbeat nextHeartbeat() {
    transport.takeSent();
    workers.stall(RaftConfig.DEFAULT.heartbeatInterval().toNanos());
    exchange.handle(List.of());
    return (ServerHeartbeat) transport.takeSent().get(0);
  }

  @Test
  @DisplayName("a group learns which members run, as their servers say")
  void startsAndStops() {
    exchange.handle(List.of(
        new HeartbeatExchange.Members(FIRST, List.of(A, B)),
        new HeartbeatExchange.Members(SECOND, List.of(A, B))));
    assertThat(told).containsEntry(FIRST, LOST).containsEntry(SECOND, LOST);

    heartbeat(1, List.of(new Change(FIRST, true)), 1, 0);
    assertThat(told).containsEntry(FIRST, RUNS).containsEntry(SECOND, LOST);

    // The other server repeats the first change, because it has not heard the answer yet.
    told.clear();
    List<Change> repeated = List.of(new Change(FIRST, true), new Change(SECOND, true));
    heartbeat(1, repeated, 2, 0);
    assertThat(told).containsOnly(Map.entry(SECOND, RUNS));
    assertThat(nextHeartbeat().heardChange()).isEqualTo(2);

    heartbeat(1, List.of(new Change(FIRST, false)), 3, 0);
    assertThat(told).containsEntry(FIRST, LOST).containsEntry(SECOND, RUNS);
  }

  @Test
  @DisplayName("all members on a server are lost when its process ends, until it says what it runs")
  void lostServer() {
    exchange.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of(A, B))));
    heartbeat(1, List.of(new Change(FIRST, true)), 1, 0);
    exchange.handle(List.of(new HeartbeatExchange.Ended(B)));
    assertThat(told).containsEntry(FIRST, LOST);

    // The connection was refused, but the process lives. It must say again what it runs.
    heartbeat(1, List.of(), 1, 0);
    assertThat(told).containsEntry(FIRST, LOST);
    assertThat(nextHeartbeat().heardChange()).isZero();
    heartbeat(1, List.of(new Change(FIRST, true)), 1, 0);
    assertThat(told).containsEntry(FIRST, RUNS);

    heartbeat(2, List.of(), 0, 0);
    assertThat(told).containsEntry(FIRST, LOST);
  }

  @Test
  @DisplayName("a server repeats its changes until the other one has heard them")
  void repeatsChanges() {
    exchange.handle(List.of(
        new HeartbeatExchange.Members(FIRST, List.of(A, B)),
        new HeartbeatExchange.Members(SECOND, List.of(A, B))));
    List<Change> both = List.of(new Change(FIRST, true), new Change(SECOND, true));
    assertThat(nextHeartbeat().changes()).isEqualTo(both);
    heartbeat(1, List.of(), 0, 1);
    assertThat(nextHeartbeat().changes()).isEqualTo(both.subList(1, 2));
    heartbeat(1, List.of(), 0, 2);
    exchange.handle(List.of(new HeartbeatExchange.Stopped(FIRST)));
    ServerHeartbeat stop = nextHeartbeat();
    assertThat(stop.changes()).containsExactly(new Change(FIRST, false));
    assertThat(stop.lastChange()).isEqualTo(3);

    // The other server has forgotten this one.
    heartbeat(1, List.of(), 0, 0);
    ServerHeartbeat again = nextHeartbeat();
    assertThat(again.changes()).containsExactly(new Change(SECOND, true));
    assertThat(again.lastChange()).isEqualTo(1);
  }

  @Test
  @DisplayName("a server that was added to a group lets servers without the group forget it")
  void addedMember() {
    exchange.handle(List.of(
        new HeartbeatExchange.Members(FIRST, List.of()),
        new HeartbeatExchange.Members(SECOND, List.of(A, B))));
    nextHeartbeat();
    heartbeat(1, List.of(), 0, 2);
    exchange.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of(A))));
    assertThat(nextHeartbeat().changes()).containsExactly(new Change(FIRST, false));
  }

  @Test
  @DisplayName("a server that waits to be added to a group tells each server that it hears")
  void joiningMember() {
    exchange.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of())));
    heartbeat(1, List.of(), 0, 0);
    assertThat(nextHeartbeat().changes()).containsExactly(new Change(FIRST, true));

    exchange.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of(A))));
    heartbeat(1, List.of(), 0, 1);
    workers.stall(RaftConfig.DEFAULT.heartbeatInterval().toNanos());
    exchange.handle(List.of());
    transport.takeSent();
    exchange.handle(List.of());
    assertThat(transport.takeSent()).isEmpty();
  }

  @Test
  @DisplayName("the common groups learn that the other server has taken this one for lost")
  void forgottenByNeighbour() {
    exchange.handle(List.of(
        new HeartbeatExchange.Members(FIRST, List.of(A, B)),
        new HeartbeatExchange.Members(SECOND, List.of(A, B))));
    nextHeartbeat();
    heartbeat(1, List.of(new Change(FIRST, true)), 1, 2);
    told.clear();
    heartbeat(1, List.of(), 1, 2);
    assertThat(told).isEmpty();

    heartbeat(1, List.of(), 1, 0);
    assertThat(told).containsOnly(Map.entry(FIRST, new Input.ForgetLeader(A)));
  }

  @Test
  @DisplayName("a removed member learns that this server no longer runs the group with it")
  void removedMember() {
    exchange.handle(List.of(
        new HeartbeatExchange.Members(FIRST, List.of(A, B)),
        new HeartbeatExchange.Members(SECOND, List.of(A, B))));
    nextHeartbeat();
    heartbeat(1, List.of(), 0, 2);

    exchange.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of(A))));
    assertThat(nextHeartbeat().changes()).containsExactly(new Change(FIRST, false));
  }

  @Test
  @DisplayName("a request to spread by priority travels with the heartbeats")
  void spreadByPriority() {
    exchange.handle(List.of(
        new HeartbeatExchange.Members(FIRST, List.of(A, B)),
        new HeartbeatExchange.Spread(SpreadRule.BY_PRIORITY)));
    assertThat(followed).containsExactly(SpreadRule.BY_PRIORITY);
    assertThat(nextHeartbeat().byPriority()).isTrue();
  }

  @Test
  @DisplayName("a server keeps no contact of a former member")
  void formerMember() {
    exchange.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of(A, B))));
    assertThat(contacts.of(B)).isNotNull();
    workers.stall(RaftConfig.DEFAULT.heartbeatInterval().toNanos());
    exchange.handle(List.of(new HeartbeatExchange.Members(FIRST, List.of(A))));
    assertThat(contacts.of(B)).isNull();
  }
}
