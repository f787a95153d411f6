// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.cli.Bank.Deposit;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.log.SegmentLog;
import io.quorate.log.files.DirectoryFiles;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code log dump --running}. */
@Timeout(180)
@Tag("slow")
class RunningDumpTest {
  /** So small that the server deletes and reuses files during a dump. */
  private static final int SEGMENT_BYTES = 128 << 10;

  private final Map<Long, String> written = new ConcurrentHashMap<>();

  @TempDir
  private Path directory;

  @Test
  void showsJsonAsJsonAndMarksFailedCommands() throws IOException {
    String name = "n".repeat(300);
    try (var node =
        Bank.alone(Bank.transport("n1", TestServers.freeAddress()), directory).start()) {
      node.proposeOnce("key", new Deposit(name, 1)).join();
      assertThatThrownBy(() -> node.propose(new Deposit(Bank.HOSTILE, -1)).join())
          .hasMessageContaining("negative");

      Run dump = Await.value(this::dump, run -> run.out().contains("counts as failed"));

      assertThat(dump.out().lines()).allMatch(line -> line.matches("\\d+ t1 [ -~]+"));
      assertThat(dump.out()
              .lines()
              .filter(line -> line.contains("t1 command "))
              .map(line -> line.split(" B ", 2)[1]))
          .containsExactly(
              "{\"@type\":\"Deposit\",\"account\":\"" + name + "\",\"amount\":1}",
              "{\"@type\":\"Deposit\",\"account\":\"" + Bank.ESCAPED
                  + "\",\"amount\":-1} [failed]");
      assertThat(
              Run.of("log", "dump", "--running", "--json", directory.toString()).out())
          .contains("Deposit\\\",\\\"account\\\":\\\"" + name)
          .doesNotContain("\"content\":\"0x7b22")
          .matches("[ -~\\r\\n]+")
          .doesNotContain("[failed]");
      assertThat(Run.of("log", "dump", directory.toString()).err()).contains("or add --running");
      assertThat(Run.of("log", "info", directory.toString()).code()).isOne();
      assertThat(Run.of("log", "info", "--running", directory.toString()).code())
          .isEqualTo(2);
    }
  }

  @Test
  void keepsTheVersionOfACommandAndCutsWhatIsNotJson() throws IOException {
    try (var node = start()) {
      node.propose("v2:{\"a\":\n\"\u009b\"}").join();
      node.propose("{" + "x".repeat(300)).join();

      assertThat(dump().out())
          .contains(" B v2:{\"a\":\"\\u009b\"}", " B {" + "x".repeat(199) + "…");
    }
  }

  @Test
  @Tag("thorough")
  @Timeout(600)
  void twoHundredDumpsDuringCompactionGiveNoWrongEntry() throws Exception {
    try (var node = start()) {
      write(node, 100);
      AtomicBoolean isDone = new AtomicBoolean();
      var writer = new FutureTask<>(() -> {
        while (!isDone.get()) {
          write(node, 100);
          node.snapshot().join();
        }
        return true;
      });
      new Thread(writer).start();
      Set<String> firstEntries = new HashSet<>();
      try {
        for (int dumps = 0; dumps < 200 || firstEntries.size() < 20; dumps++) {
          Run dump = dump();
          assertThat(dump.code()).as(dump.err()).isZero();
          assertRight(dump);
          firstEntries.add(dump.out().split(" ", 2)[0]);
        }
      } finally {
        isDone.set(true);
        writer.get();
      }
      // A busy machine can make the disk look slow.
      assertThat(node.health().findings())
          .allMatch(found -> found.kind().matches("disk-slow|degraded"));
      assertThat(node.status().stopReason()).isNull();
    }
    assertThat(Run.of("log", "dump", "--running", directory.toString()).code()).isZero();
  }

  @Test
  void aSlowReaderLearnsWhichEntriesWereCompacted() throws IOException {
    try (var node = start()) {
      write(node, 1500);
      StringWriter err = new StringWriter();
      StringWriter pager = new StringWriter() {
        private boolean hasPaused;

        @Override
        public void flush() {
          if (!hasPaused) {
            hasPaused = true;
            for (int round = 0; round < 10; round++) {
              node.snapshot().join();
              RunningDumpTest.this.write(node, 200);
            }
          }
        }
      };

      int code = Quorate.commandLine()
          .setOut(new PrintWriter(pager))
          .setErr(new PrintWriter(err))
          .execute("log", "dump", "--running", directory.toString());

      assertThat(code).as(err.toString()).isZero();
      assertThat(err.toString()).contains("were compacted meanwhile");
      assertRight(new Run(code, pager.toString(), err.toString()));
    }
  }

  @Test
  void realDamageEndsTheDumpAfterTheEntriesBeforeIt() throws IOException {
    try (var node = start()) {
      for (String command : List.of("before", "UUUUUUUU", "after")) {
        node.propose(command).join();
      }
    }
    try (Stream<Path> files = Files.list(directory.resolve("log"))) {
      for (Path file : files.toList()) {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(
            file, content.replace("UUUUUUUU", "UUUUVUUU"), StandardCharsets.ISO_8859_1);
      }
    }

    Run dump = dump();

    assertThat(dump.code()).isOne();
    assertThat(dump.out()).containsOnlyOnce("before").doesNotContain("UUUU");
    assertThat(dump.err()).contains("damaged");
  }

  /** Checks each command, and that a warning names each gap. */
  private void assertRight(Run dump) {
    long previous = 0;
    for (String line : dump.out().lines().toList()) {
      String[] words = line.split(" ", 7);
      long index = Long.parseLong(words[0]);
      if (previous > 0 && index != previous + 1) {
        assertThat(dump.err())
            .contains(
                "entries " + (previous + 1) + " to ", " to " + (index - 1) + " were compacted");
      }
      previous = index;
      if (words[2].equals("command")) {
        Await.until(() -> written.containsKey(index));
        assertThat(words[6]).isEqualTo(written.get(index));
      } else {
        assertThat(written).doesNotContainKey(index);
      }
    }
  }

  private void write(RaftNode<String, Long> node, int count) {
    int first = written.size();
    IntStream.range(first, first + count)
        .mapToObj(number -> "[" + number + ",\"" + "x".repeat(1000) + "\"]")
        .map(
            command -> node.propose(command).thenAccept(done -> written.put(done.index(), command)))
        .toList()
        .forEach(done -> done.join());
  }

  private RaftNode<String, Long> start() throws IOException {
    return RaftNode.builder(new Lengths(), Codec.utf8())
        .transport(Bank.transport("n1", TestServers.freeAddress()))
        .storage(SegmentLog.open(
            DirectoryFiles.open(directory.resolve("log"), () -> 0), SEGMENT_BYTES, new Random()))
        .snapshots(FileSnapshotStore.open(directory.resolve("snapshots")))
        .config(Steady.ALONE.toBuilder()
            .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(200).build())
            .build())
        .bootstrap(List.of(NodeId.of("n1")))
        .start();
  }

  private Run dump() {
    return Run.of("log", "dump", "--running", directory.toString());
  }
}
