// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for logs understand idempotency keys. */
@Tag("slow")
class KeyedLogTest {
  private static final NodeId SELF = NodeId.of("n1");

  @TempDir
  Path data;

  private RaftNode.Builder<String, Long> builder(StateMachine<String, Long> state) {
    return RaftNode.builder(state, Codec.utf8())
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .keys(Codec.int64(), Duration.ofHours(1));
  }

  @Test
  void theDumpShowsCommandsWithoutTheirKeys() throws IOException {
    try (var node = builder(Entry::index).bootstrap(List.of(SELF)).start()) {
      node.campaign();
      node.proposeOnce("a", "pay ann").join();
    }

    assertThat(Run.of("log", "dump", data.toString()).out())
        .containsPattern("extension .* up to 100000 idempotency keys for 3600000 ms")
        .containsPattern("command .* B pay ann");
    assertThat(Run.of("log", "verify", data.toString()).code()).isZero();
  }

  @Test
  void aSkippedCommandLeavesItsKeyFree() throws IOException {
    AtomicLong poison = new AtomicLong();
    StateMachine<String, Long> breaks = entry -> {
      poison.set(entry.index());
      throw new StackOverflowError();
    };
    long index;
    try (var node = builder(breaks).bootstrap(List.of(SELF)).start()) {
      node.campaign();
      assertThatThrownBy(() -> node.proposeOnce("a", "poison").join()).isNotNull();
      index = poison.get();
    }

    assertThat(Run.of("log", "skip", data.toString(), String.valueOf(index)).code())
        .isZero();

    try (var node = builder(Entry::index).restart().start()) {
      node.campaign();
      assertThat(node.proposeOnce("a", "pay ann").join().result()).isGreaterThan(index);
    }
  }
}
