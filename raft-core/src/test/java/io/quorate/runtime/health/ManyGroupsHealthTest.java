// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.Health;
import io.quorate.RaftNode;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Finding;
import io.quorate.runtime.SteppedServer;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The health of a server on which several groups have the same problem. */
class ManyGroupsHealthTest {
  private final SteppedServer server = new SteppedServer(MemoryLogStorage.create(), 1 << 20);

  ManyGroupsHealthTest() throws IOException {}

  private void startAndStop(long group) throws IOException {
    startAndStop(group, "broken");
  }

  private void startAndStop(long group, String reason) throws IOException {
    RaftNode<String, String> node = server.lead(group, entry -> {
      throw new AssertionError(reason);
    });
    var _ = node.propose("x");
    server.workers.runAll();
  }

  private String onlyProblem(Set<Long> excluded) {
    Health health = server.runtime.health(excluded);
    assertThat(health.findings()).extracting(Finding::kind).containsExactly("stopped");
    return health.findings().get(0).problem();
  }

  @Test
  @DisplayName("one finding names all stopped groups, also excluded ones")
  void namesAll() throws IOException {
    startAndStop(7);
    assertThat(onlyProblem(Set.of())).contains("state machine 7").doesNotContain("affects");

    server.lead(8, Entry::command);
    startAndStop(9);
    assertThat(onlyProblem(Set.of(7L))).endsWith("This problem affects 2 groups: 7 and 9.");
  }

  @Test
  @DisplayName("a finding counts many groups, and names only the first ones")
  void countsMany() throws IOException {
    for (long group = 1; group <= 25; group++) {
      startAndStop(group);
    }
    assertThat(onlyProblem(Set.of()))
        .contains("affects 25 groups: 1, 2, 3,")
        .endsWith("19, 20 and 5 more.");
  }

  @Test
  @DisplayName("a server that is not ready says which groups it waits for")
  void namesAwaitedGroups() throws IOException {
    server.start(2, Entry::command, A, B, C);
    server.start(4, Entry::command, A, B, C);
    assertThat(server.runtime.health(Set.of()).waitsFor()).endsWith(" (2 groups: 2 and 4)");
  }

  @Test
  @DisplayName("a finding does not pass off the reason of one group as that of all")
  void ownReasons() throws IOException {
    startAndStop(7);
    startAndStop(8);
    assertThat(server.runtime.health(Set.of()).findings().get(0).advice()).doesNotContain("other");

    startAndStop(9, "stuck");
    assertThat(server.runtime.health(Set.of()).findings().get(0).advice())
        .contains("those of group 7", "their own reasons", "quorate status --group");
  }

  @Test
  @DisplayName("a group is ready at the first check of its health, which leaves it alone")
  void isReadyUnasked() throws IOException {
    server.lead(1, Entry::command);
    server.workers.pass(TimeUnit.MINUTES.toNanos(1));
    server.effects.clear();
    assertThat(server.runtime.health(Set.of()).ready()).isTrue();
    server.workers.runAll();
    assertThat(server.effects).isEmpty();
  }
}
