// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.NodeStoppedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.model.RaftRole;
import java.lang.reflect.Field;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BrokenInvariantTest {
  @Test
  @DisplayName("a broken invariant stops the node before it sends the entries of that batch")
  void stopsTheNode() throws ReflectiveOperationException {
    SteppedNode leader = new SteppedNode(A, B, C).leading();
    leader.acknowledge();
    leader.workers.runAll();
    leader.transport.takeSent();

    // No input can break an invariant, so the test changes the core as a bug would.
    Object handle = leader.served().core();
    Object core = field(handle, "core").get(handle);
    Object state = field(core, "state").get(core);
    field(state, "votedFor").set(state, B);
    var proposal = leader.propose("x");
    leader.workers.runAll();
    var later = leader.propose("y");
    leader.workers.runAll();

    assertThat(leader.node.status().role()).isEqualTo(RaftRole.STOPPED);
    assertThat(leader.failures)
        .singleElement()
        .asString()
        .contains("broken invariant: leads without its own vote");
    assertThat(leader.transport.takeSent()).isEmpty();
    assertThat(proposal.failure()).isInstanceOf(OutcomeUnknownException.class);
    assertThat(later.failure()).isInstanceOf(NodeStoppedException.class);
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
