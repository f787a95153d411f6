// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.storedLog;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.api.InitialState;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The checks of the core notice a state that no input can cause. */
class InvariantsTest {
  /** Returns a server of term 1 with two durable entries, of which none is committed. */
  private static NodeState state() {
    InitialState start = InitialState.of(storedLog(new HardState(1, A, 0), 1, 1));
    return new NodeState(GroupId.FIRST, A, Server.options(), start, new SplittableRandom(1), 0);
  }

  private static void assertNoticed(String what, Consumer<NodeState> damage) {
    NodeState state = state();
    Invariants.check(state, false);
    damage.accept(state);
    assertThatThrownBy(() -> Invariants.check(state, false))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("broken invariant: " + what);
  }

  private static void lead(NodeState state, long nextIndex) {
    Role.Leader leader = new Role.Leader(state);
    leader.add(B, nextIndex, state);
    state.role = leader;
  }

  @Test
  @DisplayName("indexes and terms that are out of order are noticed")
  void order() {
    assertNoticed(
        "applied below the base",
        state -> state.log.compact(requireNonNull(state.log.snapshotAt(1))));
    assertNoticed("applied beyond commit", state -> state.lastApplied = 1);
    assertNoticed("commit beyond the log", state -> state.commitIndex = 3);
    assertNoticed("durable beyond the log", state -> state.log.truncateFrom(2));
    assertNoticed("an entry of a later term", state -> state.currentTerm = 0);
    assertNoticed("match not below next", state -> lead(state, 0));
    assertNoticed("next beyond the log", state -> lead(state, 4));
  }

  @Test
  @DisplayName("a server neither commits beyond its log nor enters its own term again")
  void transitions() {
    assertThatThrownBy(() -> state().commitTo(3)).isInstanceOf(ProtocolViolation.class);
    assertThatThrownBy(() -> state().enterTerm(1)).isInstanceOf(ProtocolViolation.class);
  }
}
