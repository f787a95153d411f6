// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.examples.seats.SeatCommand.Action;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.testing.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SeatsTest {
  private static final Duration TIME = Duration.ofMinutes(10);

  private final TestCluster<SeatCommand, Boolean, Seats> cluster =
      TestCluster.start(3, 42, Seats::new, SeatCommand.CODEC);

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aSeatHasOneHolder() {
    assertThat(reserve("A1", "ann")).isTrue();
    assertThat(reserve("A1", "bob")).isFalse();
    assertThat(release("A1", "bob")).isFalse();
    assertThat(release("A1", "ann")).isTrue();
    assertThat(reserve("A1", "bob")).isTrue();
  }

  @Test
  void aReservationExpiresAlsoIfTheLeaderCrashes() {
    assertThat(reserve("A1", "ann")).isTrue();
    cluster.crash(cluster.leader());
    assertThat(reserve("A1", "bob")).isFalse();
    cluster.advance(TIME);
    assertThat(reserve("A1", "bob")).isTrue();
  }

  @Test
  void theHolderCanExtendTheTime() {
    reserve("A1", "ann");
    cluster.advance(TIME.dividedBy(2));
    assertThat(reserve("A1", "ann")).isTrue();
    cluster.advance(TIME.dividedBy(2));
    assertThat(reserve("A1", "bob")).isFalse();
  }

  @Test
  void aReservationEndsWithoutACommand() {
    reserve("A1", "ann");
    cluster.crash(cluster.leader());
    cluster.advance(TIME.minusSeconds(30));
    assertThat(cluster.read(Seats::list)).contains("ann");

    cluster.advance(Duration.ofSeconds(31));
    assertThat(cluster.read(Seats::list)).isEmpty();
  }

  @Test
  void theCommandOfAStoredLogHasNoEffect() {
    reserve("A1", "ann");
    SeatCommand stored = SeatCommand.CODEC.decode(Bytes.utf8("REMOVE_EXPIRED  PT0S "));
    assertThat(cluster.propose(stored).result()).isFalse();
    assertThat(cluster.read(Seats::list)).contains("ann");
  }

  @Test
  void aSnapshotContainsTheReservations() {
    reserve("A1", "ann");
    reserve("B12", "bob the builder");
    String list = cluster.read(Seats::list);
    NodeId server = cluster.leader();
    cluster.node(server).snapshot().join();
    cluster.crash(server);
    cluster.restart(server);
    cluster.settle();
    assertThat(cluster.stateMachine(server).list()).isEqualTo(list).contains("bob the builder");
  }

  @Test
  void aWrongSeatIsRefused() {
    assertThatThrownBy(() -> reserve("A 1", "ann")).hasMessageContaining("a seat is like A1");
    assertThatThrownBy(() -> reserve("A1", "")).hasMessageContaining("a seat is like A1");
  }

  private boolean reserve(String seat, String holder) {
    return cluster.propose(new SeatCommand(Action.RESERVE, seat, TIME, holder)).result();
  }

  private boolean release(String seat, String holder) {
    return cluster.propose(new SeatCommand(Action.RELEASE, seat, TIME, holder)).result();
  }
}
