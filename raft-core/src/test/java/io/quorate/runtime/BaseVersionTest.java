// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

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
import io.quorate.runtime.start.StartMode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The version of a state machine that comes with the library. */
class BaseVersionTest {
  private static final StartMode BOOTSTRAP =
      new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A)));

  private final MemoryDisk disk = new MemoryDisk();

  private static class Plain implements StateMachine<String, String> {
    private final int version;

    Plain(int version) {
      this.version = version;
    }

    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public int version() {
      return version;
    }
  }

  private static final class BuiltIn extends Plain implements BuiltInMachine {
    private final int baseVersion;

    BuiltIn(int version, int baseVersion) {
      super(version);
      this.baseVersion = baseVersion;
    }

    @Override
    public void onStart(RaftConfig config) {}

    @Override
    public int baseVersion() {
      return baseVersion;
    }
  }

  private int versionAfterStart(StartMode mode, Plain machine) throws IOException {
    SteppedNode node = new SteppedNode(
        SteppedNode.CONFIG, FaultyStorage.over(MemoryLogStorage.open(disk)), mode, machine);
    node.leading().workers.pass(Duration.ofMinutes(1).toNanos());
    int version = node.node.status().configuration().version();
    node.node.close();
    node.workers.runAll();
    return version;
  }

  @Test
  @DisplayName("a bootstrap begins with the base version")
  void bootstrap() throws IOException {
    assertThat(versionAfterStart(BOOTSTRAP, new BuiltIn(3, 2))).isEqualTo(2);
  }

  @Test
  @DisplayName("the state machine of an application keeps its version")
  void application() throws IOException {
    assertThat(versionAfterStart(BOOTSTRAP, new Plain(2))).isEqualTo(1);
  }

  @Test
  @DisplayName("an old group rises to the base version, and no further")
  void upgrade() throws IOException {
    assertThat(versionAfterStart(BOOTSTRAP, new BuiltIn(1, 1))).isEqualTo(1);
    assertThat(versionAfterStart(new StartMode.Restart(), new BuiltIn(4, 3))).isEqualTo(3);
  }
}
