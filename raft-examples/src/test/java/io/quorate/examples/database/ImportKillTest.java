// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Recovery;
import io.quorate.StatePosition;
import io.quorate.backup.BackupReader;
import io.quorate.examples.database.ImportedServer.Step;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** Processes with small heaps import a RocksDB. {@code -Dmebibytes=1024} sets its size. */
@Tag("thorough")
class ImportKillTest {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final List<ChildProcess> processes = new ArrayList<>();

  @TempDir
  Path home;

  @AfterEach
  void close() {
    processes.forEach(ChildProcess::close);
  }

  private ChildProcess start(Object... arguments) throws IOException {
    ChildProcess process = ChildProcess.start(
        Jvm.quick("-Xmx256m", "-Djava.io.tmpdir=" + home).running(ImportedServer.class, arguments),
        home.resolve(processes.size() + ".log"));
    processes.add(process);
    return process;
  }

  private void expectExit(int code, Object... arguments) throws Exception {
    ChildProcess process = start(arguments);
    assertThat(process.awaitExit(LIMIT))
        .as("%s: %s", List.of(arguments), process.output())
        .isEqualTo(code);
  }

  /** Fills a database that has the applied index of another library, and describes its content. */
  private String fillSource() throws Exception {
    Path files = Files.createDirectories(home.resolve("source/current"));
    try (RocksDB db = RocksDB.open(files.toString())) {
      SplittableRandom random = new SplittableRandom(1);
      byte[] value = new byte[48 << 10];
      for (int row = 0; row < 16 * Integer.getInteger("mebibytes", 320); row++) {
        random.nextBytes(value);
        db.put(("" + row).getBytes(UTF_8), Base64.getEncoder().encode(value));
      }
    }
    RocksStore source = new RocksStore(home.resolve("source"));
    source.endBatch(StatePosition.ofIndex(5000));
    String content = ImportedServer.contentOf(source);
    source.onClosed();
    return content;
  }

  @Test
  @Timeout(900)
  @DisplayName("three servers get the content, although processes are killed at each step")
  void killedAtEachStep() throws Exception {
    String content = fillSource();
    expectExit(ImportedServer.HALTED, home, 2 << 20);
    assertThat(home.resolve("backup")).doesNotExist();
    assertThat(StoreFiles.filesIn(home, ".part"))
        .singleElement()
        .satisfies(draft -> assertThatThrownBy(() -> BackupReader.open(draft.toPath()))
            .hasMessageContaining("not a backup"));
    expectExit(0, home, Long.MAX_VALUE);

    String addresses =
        String.join(",", Stream.generate(LoopbackPorts::reserveAddress).limit(3).toList());
    Recovery.restore(
        home.resolve("backup"),
        home.resolve("n1"),
        NodeId.of("n1"),
        ImportedServer.seeds(addresses));
    Map<String, Step> firstKills =
        Map.of("n1", Step.BEFORE_RESTORE, "n2", Step.RECEIVING, "n3", Step.NONE);
    for (String id : List.of("n1", "n2", "n3")) {
      for (Step step : EnumSet.range(firstKills.get(id), Step.NONE)) {
        if (step != Step.NONE) {
          expectExit(ImportedServer.HALTED, home, id, step, addresses);
        }
      }
      ChildProcess server = start(home, id, Step.NONE, addresses);
      while (!server.output().contains(" rows ")) {
        assertThat(server.endsWithin(Duration.ofMillis(100)))
            .as("%s", server.output())
            .isFalse();
      }
      assertThat(server.output()).contains(content);
    }
  }
}
