// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class RestoreFailureAdviceTest {
  private static final NodeId SELF = new NodeId("a");

  /** Fails in its restore before it has read anything. */
  private record Refusing(Exception failure) implements StateMachine<String, String> {
    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public Capture snapshot() {
      return out -> out.write(new byte[200_000]);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      if (failure instanceof IOException checked) {
        throw checked;
      }
      throw (RuntimeException) failure;
    }
  }

  @TempDir
  Path data;

  private Path file;

  private RaftNode.Builder<String, String> node(Exception failure) {
    return RaftNode.builder(new Refusing(failure), Codec.utf8())
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data)
        .config(Steady.ALONE);
  }

  @BeforeEach
  void writeSnapshot() throws IOException {
    try (var node = node(new IOException()).bootstrap(List.of(SELF)).start()) {
      node.campaign();
      node.propose("x").join();
      node.snapshot().join();
    }
    try (Stream<Path> files = Files.list(data.resolve("snapshots"))) {
      file = files
          .filter(each -> each.toString().endsWith(".snapshot"))
          .findFirst()
          .orElseThrow();
    }
  }

  static Stream<Exception> failures() {
    return Stream.of(
        new IOException("no constant RETRY"), new IllegalArgumentException("no constant RETRY"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void theMessageNamesTheFileTheCauseAndTheRemedy(Exception failure) {
    assertThatThrownBy(() -> node(failure).restart().start())
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(
            file.toString(),
            "no constant RETRY",
            "start that release",
            "\"A snapshot cannot be restored\" in docs/operate/recovery.md")
        .hasCause(failure);
  }

  @Test
  void damageIsNotBlamedOnTheRelease() throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 1] ^= 1;
    Files.write(file, bytes);

    assertThatThrownBy(() -> node(new IOException("bad bytes")).restart().start())
        .hasMessageContainingAll(file.toString(), "damaged")
        .hasMessageNotContaining("another release");
  }
}
