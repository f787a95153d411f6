// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Health;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.client.StatusFormat;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.runtime.FakeTransport;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server whose transport or log is the application's, and lacks extensions. */
class NoExtensionsTest {
  @ParameterizedTest
  @CsvSource({"false, true, diverged", "true, false, cannot follow", "false, false, full copy"})
  @DisplayName(
      "the log and the health say what is lost, but the server is ready and no tool hears it")
  void reports(boolean carries, boolean stores, String loss) throws IOException {
    NodeId self = NodeId.of("a");
    FakeTransport transport = new FakeTransport(self);
    transport.supportsExtensions = carries;
    StateMachine<Long, Long> machine = Entry::command;
    var builder = RaftNode.builder(machine, Codec.int64())
        .transport(transport)
        .storage(stores ? MemoryLogStorage.create() : FaultyStorage.inMemory())
        .config(Steady.ALONE)
        .seeds(Map.of(self, ""));
    List<String> lines = new ArrayList<>();
    List<RaftNode<Long, Long>> started = new ArrayList<>();
    SafeLogger.redirect(lines::add, () -> started.add(assertDoesNotThrow(builder::start)));

    try (var node = started.get(0)) {
      assertThat(lines).anyMatch(line -> line.startsWith("WARN") && line.contains(loss));
      assertThat(Await.value(node::health, Health::ready).findings())
          .anyMatch(
              found -> found.kind().equals("no-extensions") && found.problem().contains(loss));
      for (ClientKind client : ClientKind.values()) {
        assertThat(StatusFormat.read(client.reportAbout(node)).health().findings())
            .noneMatch(found -> found.kind().equals("no-extensions"));
      }
    }
  }
}
