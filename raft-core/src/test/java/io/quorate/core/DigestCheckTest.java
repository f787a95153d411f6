// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.StateDifference;
import io.quorate.model.StateDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The comparison of the followers' states with the state of the leader. */
class DigestCheckTest {
  private final Server server = new Server().becomeLeader();

  private void take(long index, long value) {
    server.step(new Input.Digested(new StateDigest(index, value)));
  }

  private void receiveFromB(long index, long value) {
    FollowerReport report =
        new ReportBuilder().digest(new StateDigest(index, value)).build();
    server.receive(
        new AppendEntriesResponse(LogId.FIRST, B, A, 1, 1, 0, new Accepted(1), 0, report));
  }

  private List<StateDifference> reported() {
    return only(Effect.StateDiffers.class, server.flush()).stream()
        .map(Effect.StateDiffers::difference)
        .toList();
  }

  private @Nullable StateDifference known() {
    return server.core.status().progress().get(0).difference();
  }

  @Test
  @DisplayName(
      "the leader reports a difference once, and names the entries since the last equal state")
  void reportsDifference() {
    take(10, 7);
    receiveFromB(10, 7);
    assertThat(reported()).isEmpty();
    take(20, 8);
    receiveFromB(20, 9);
    assertThat(reported()).containsExactly(new StateDifference(11, 20));
    take(30, 1);
    receiveFromB(30, 2);
    assertThat(reported()).isEmpty();
    assertThat(known()).isEqualTo(new StateDifference(11, 20));
  }

  @Test
  @DisplayName("the leader compares a digest that it takes later than the follower")
  void slowLeader() {
    receiveFromB(10, 7);
    assertThat(reported()).isEmpty();
    take(10, 6);
    assertThat(reported()).containsExactly(new StateDifference(1, 10));
  }

  @Test
  @DisplayName("the difference ends when the states are equal again")
  void endsAfterRepair() {
    take(10, 7);
    receiveFromB(10, 6);
    take(20, 8);
    receiveFromB(20, 8);
    assertThat(known()).isNull();
  }

  @Test
  @DisplayName("states after different entries are not compared")
  void otherIndex() {
    take(10, 7);
    receiveFromB(11, 6);
    assertThat(reported()).isEmpty();
  }

  @Test
  @DisplayName("a follower sends its newest digest with its answers")
  void followerReports() {
    Server follower = new Server();
    follower.step(new Input.Digested(new StateDigest(3, 5)));
    follower.receiveAppend(B, 1, EntryId.NONE, 0);
    List<Effect> effects = follower.flush();
    assertThat(Server.sentAfterWrite(effects))
        .singleElement()
        .extracting(answer -> ((AppendEntriesResponse) answer).report().digest())
        .isEqualTo(new StateDigest(3, 5));
  }
}
