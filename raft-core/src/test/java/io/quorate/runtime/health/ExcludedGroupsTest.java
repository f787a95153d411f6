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
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The probes of a server on which a group has stopped. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExcludedGroupsTest {
  private final LogStorage storage = MemoryLogStorage.create();
  private final SteppedServer server = new SteppedServer(storage, 1 << 20);

  ExcludedGroupsTest() throws IOException {}

  private Health health(Long... excluded) {
    // The first look starts the check whether the nodes are up to date.
    server.runtime.health(Set.of());
    server.workers.runAll();
    return server.runtime.health(Set.of(excluded));
  }

  private void startAndStop(long group) throws IOException {
    RaftNode<String, String> node = server.lead(group, entry -> {
      throw new UncheckedIOException(new IOException("no database"));
    });
    var _ = node.propose("x");
    server.workers.runAll();
  }

  @Test
  @DisplayName("a stopped group fails the probes unless it is excluded, and its finding remains")
  void stoppedGroup() throws IOException {
    server.lead(1, Entry::command);
    startAndStop(2);

    assertThat(health()).returns(false, Health::live).returns(false, Health::ready);
    assertThat(health(1L, 9L)).returns(false, Health::live).returns(false, Health::ready);
    assertThat(health(2L)).returns(true, Health::live).returns(true, Health::ready);
    assertThat(health(2L).findings()).extracting(Finding::kind).containsExactly("stopped");
  }

  @Test
  @DisplayName("a server is ready although an excluded group has stopped on its other members")
  void stoppedElsewhere() throws IOException {
    server.lead(1, Entry::command);
    server.start(2, Entry::command, A, B, C);

    assertThat(health().ready()).isFalse();
    assertThat(health(2L).ready()).isTrue();
  }

  @Test
  @DisplayName("a server whose only group is excluded is live, but serves nothing")
  void allExcluded() throws IOException {
    startAndStop(2);

    assertThat(health(2L)).returns(true, Health::live).returns(false, Health::ready);
  }

  @Test
  @DisplayName("excluded groups do not hide a failure of the shared log")
  void sharedFailure() throws IOException {
    RaftNode<String, String> node = server.lead(1, Entry::command);
    storage.close();
    var _ = node.propose("x");
    server.workers.runAll();

    assertThat(health(1L)).returns(false, Health::live).returns(false, Health::ready);
  }
}
