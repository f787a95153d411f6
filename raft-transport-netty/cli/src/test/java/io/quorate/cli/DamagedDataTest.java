// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands for a stopped server whose files are damaged. */
@Timeout(60)
@Tag("slow")
class DamagedDataTest {
  private static final NodeId N1 = NodeId.of("n1");

  @TempDir
  private Path root;

  private Path data() {
    return root.resolve("n1");
  }

  private RaftNode.Builder<String, Long> builder() {
    return RaftNode.builder(new Lengths(), Codec.utf8())
        .transport(NettyTransport.builder("texts", N1).build())
        .dataDirectory(data())
        .config(Steady.CONFIG);
  }

  /** Leaves two snapshots and a command after them. */
  private void fill(RaftNode.Builder<String, Long> builder) throws IOException {
    try (RaftNode<String, Long> node = builder.bootstrap(List.of(N1)).start()) {
      Steady.elect(List.of(node));
      for (String command : List.of("first", "second")) {
        node.propose(command).join();
        node.snapshot().join();
      }
      node.propose("the third").join();
      node.propose("last").join();
    }
  }

  private List<Path> snapshots() throws IOException {
    try (Stream<Path> files = Files.list(data().resolve("snapshots"))) {
      return files
          .filter(file -> file.toString().endsWith(".snapshot"))
          .sorted()
          .toList();
    }
  }

  private static void flipLastByte(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 1] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void goesBackToTheOlderSnapshot() throws IOException {
    fill(builder());
    Path newest = snapshots().getLast();
    flipLastByte(newest);
    assertThatThrownBy(() -> builder().restart().start())
        .hasMessageContaining(newest.toString())
        .hasMessageContaining("A snapshot is damaged");
    assertThat(Run.of("log", "verify", data().toString()).out()).contains("quorate log repair");

    Path backup = root.resolve("backup");
    assertThat(Run.of("backup", backup.toString(), "--data", data().toString()).err())
        .containsPattern("It lacks [3-9] later entries");
    assertThat(Run.of("backup", "verify", backup.toString()).out()).contains("is intact");
    flipLastByte(backup);
    assertThat(Run.of("backup", "verify", backup.toString()).code()).isEqualTo(1);

    assertThat(Run.of("log", "repair", data().toString()).code()).isZero();
    try (RaftNode<String, Long> node = builder().restart().start()) {
      Steady.elect(List.of(node));
      assertThat(node.propose("").join().result()).isEqualTo(24);
    }
  }

  @Test
  void keepsASnapshotThatTheLogNeeds() throws IOException {
    fill(builder()
        .config(Steady.CONFIG.toBuilder()
            .snapshots(SnapshotPolicy.DEFAULT.toBuilder().trailingEntries(0).build())
            .build()));
    Path newest = snapshots().getLast();
    flipLastByte(newest);

    Run run = Run.of("log", "repair", data().toString());

    assertThat(run.out()).contains("reaches back to no intact snapshot");
    assertThat(run.code()).isEqualTo(1);
    assertThat(newest).exists();
  }

  @Test
  void showsTheEntriesBeforeADamage() throws IOException {
    fill(builder());
    Damage.flipOneByte(data().resolve("log"), "the third");

    Run dump = Run.of("log", "dump", data().toString());
    Run info = Run.of("log", "info", data().toString());

    assertThat(dump.out()).contains("second").doesNotContain("last");
    assertThat(info.out()).contains("The data of server n1");
    assertThat(List.of(dump, info))
        .allMatch(run -> run.code() == 1 && run.err().contains("cannot be read"));
  }

  @Test
  void failsIfTheOutputIsClosed() throws IOException {
    fill(builder());
    PrintWriter closed = new PrintWriter(new StringWriter());
    closed.close();
    StringWriter err = new StringWriter();

    int code = Quorate.commandLine()
        .setOut(closed)
        .setErr(new PrintWriter(err, true))
        .execute("log", "dump", data().toString());

    assertThat(code).isEqualTo(1);
    assertThat(err.toString()).contains("cannot write the output");
  }
}
