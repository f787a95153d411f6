// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.StatePosition;
import io.quorate.fixtures.Frozen;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code begins a cluster with the state that each release has imported. */
class FrozenImportTest {
  static final Frozen ARCHIVE = new Frozen("raft-core", "import.zip");
  static final NodeId SELF = NodeId.of("n1");

  /** A database with one text. */
  static final class Rows implements DurableStateMachine<String, String> {
    String text = "";
    private StatePosition position = StatePosition.fromBytes(null);

    @Override
    public String apply(Entry<String> entry) {
      text += entry.command();
      return text;
    }

    @Override
    public StatePosition position() {
      return position;
    }

    @Override
    public void endBatch(StatePosition end) {
      position = end;
    }

    @Override
    public void sync() {}

    @Override
    public Capture snapshot(StatePosition at) {
      byte[] copy = text.getBytes(UTF_8);
      return out -> out.write(copy);
    }

    @Override
    public void restore(InputStream in, StatePosition at) throws IOException {
      text = new String(in.readAllBytes(), UTF_8);
      position = at;
    }
  }

  static List<Path> archives() throws IOException {
    return ARCHIVE.files();
  }

  private static String append(Path data, String command) throws IOException {
    try (RaftNode<String, String> node = RaftNode.builder(new Rows(), Codec.utf8())
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data)
        .restart()
        .start()) {
      return node.propose(command).join().result();
    }
  }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("archives")
  void theBackupAndTheDirectoryOfAnImportOpenWhole(Path archive, @TempDir Path home)
      throws IOException {
    Frozen.unzip(archive, home);
    assertThat(append(home.resolve("restored"), ", today")).isEqualTo("imported, today");

    Recovery.restore(home.resolve("rows.backup"), home.resolve("new"), SELF, Map.of(SELF, ""));
    assertThat(append(home.resolve("new"), ", today")).isEqualTo("imported, today");
  }
}
