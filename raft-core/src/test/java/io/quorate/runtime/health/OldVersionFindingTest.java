// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.runtime.SteppedNode.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.client.BuiltInMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.start.StartMode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The version of a state machine that comes with the library. */
class OldVersionFindingTest {
  private static final StartMode BOOTSTRAP =
      new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A)));

  private final MemoryDisk disk = new MemoryDisk();
  private final List<String> calls = new ArrayList<>();

  private class Plain implements StateMachine<String, String> {
    private final int version;

    Plain(int version) {
      this.version = version;
    }

    @Override
    public String apply(Entry<String> entry) {
      calls.add(entry.command());
      return "";
    }

    @Override
    public int version() {
      return version;
    }
  }

  private final class BuiltIn extends Plain implements BuiltInMachine {
    BuiltIn(int version) {
      super(version);
    }

    @Override
    public void onStart(RaftConfig config, boolean isBootstrap) {
      calls.add(isBootstrap ? "bootstrap" : "start");
    }

    @Override
    public String limitsOf(int version) {
      return "they are old";
    }
  }

  private SteppedNode start(StartMode mode, Plain machine) throws IOException {
    SteppedNode node = new SteppedNode(
        SteppedNode.CONFIG, FaultyStorage.over(MemoryLogStorage.open(disk)), mode, machine);
    node.leading().workers.pass(Duration.ofMinutes(1).toNanos());
    return node;
  }

  @Test
  @DisplayName("a bootstrap begins with the latest version")
  void bootstrap() throws IOException {
    SteppedNode node = start(BOOTSTRAP, new BuiltIn(2));
    assertThat(node.node.status().configuration().version()).isEqualTo(2);
    assertThat(node.node.health().findings()).isEmpty();
  }

  @Test
  @DisplayName("the state machine of an application keeps its version, and has no finding")
  void application() throws IOException {
    SteppedNode node = start(BOOTSTRAP, new Plain(2));
    assertThat(node.node.status().configuration().version()).isEqualTo(1);
    assertThat(node.node.health().findings()).isEmpty();
  }

  @Test
  @DisplayName("an upgrade keeps the version, and a finding says so until an operator raises it")
  void upgrade() throws IOException {
    SteppedNode old = start(BOOTSTRAP, new BuiltIn(1));
    old.propose("a");
    old.workers.runAll();
    old.node.close();
    old.workers.runAll();

    SteppedNode node = start(new StartMode.Restart(), new BuiltIn(2));

    assertThat(calls).containsExactly("bootstrap", "a", "start", "a");
    assertThat(node.node.health().findings())
        .containsExactly(new Finding(
            "old-version",
            A,
            "The structures use version 1, so they are old.",
            "When all servers are upgraded and you need no rollback, run quorate version 2"
                + " --group 0."));
    node.workers.runAll();
    assertThat(node.node.health().ready()).isTrue();

    var raised = node.node.change(change -> change.version(2));
    node.workers.pass(Duration.ofSeconds(1).toNanos());
    assertThat(raised).isCompleted();
    assertThat(node.node.health().findings()).isEmpty();
  }
}
