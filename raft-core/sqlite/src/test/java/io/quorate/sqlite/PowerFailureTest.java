// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The loss of unsynced writes. A preloaded library records what each real fsync of Java and of
 * SQLite has covered. Names in directories count as durable. The test needs {@code gcc}.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class PowerFailureTest {
  private static final int BATCHES = 14;
  private static final int BLOCK_BYTES = 4096;

  /** Writes enough for a checkpoint and a reuse of the WAL, and pauses after each batch. */
  static final class Server {
    private Server() {}

    public static void main(String[] arguments) throws Exception {
      Scripts db = new Scripts(Path.of(arguments[0]));
      StateMachine.Capture oldReader = db.snapshot(db.position());
      for (int batch = 1; batch <= BATCHES; batch++) {
        db.run(
            "CREATE TABLE IF NOT EXISTS t (n UNIQUE, filler)",
            "INSERT INTO t VALUES (%d, zeroblob(%d))"
                .formatted(batch, batch == 11 ? 34_000_000 : 9000));
        db.commit();
        if (batch % 4 == 1) {
          db.sync();
        } else if (batch == 7) {
          oldReader.close();
        }
        System.out.println(db.digest());
        if (System.in.read() < 0) {
          return;
        }
      }
    }
  }

  @Test
  void syncedBatchesSurviveAndNoneIsTorn(@TempDir Path home) throws Exception {
    String library = home.resolve("synced-copy.so").toString();
    ChildProcess.run(
        new ProcessBuilder(
            "gcc", "-shared", "-fPIC", "-o", library, "src/test/resources/synced-copy.c"),
        Await.LIMIT);
    ProcessBuilder command =
        Jvm.quick("-Djava.io.tmpdir=" + home).running(Server.class, home.resolve("live"));
    command.environment().put("LD_PRELOAD", library);
    Random random = new Random(1);
    List<String> digests = new ArrayList<>();
    int losses = 0;
    try (ChildProcess server = ChildProcess.piped(command, ProcessBuilder.Redirect.INHERIT)) {
      for (int batch = 1; batch <= BATCHES; batch++) {
        digests.add(server.line());
        for (double survival : new double[] {0, 0.9}) {
          Path image = Files.createDirectories(home.resolve("image/current"));
          for (String name : List.of("state.db", "state.db-wal")) {
            Files.write(
                image.resolve(name),
                afterFailure(home.resolve("live/current").resolve(name), survival, random));
          }
          try (Scripts db = new Scripts(image.getParent())) {
            int kept = (int) db.position().index();
            assertThat(kept).isBetween(batch - (batch - 1) % 4, batch);
            assertThat(db.query(
                    "SELECT count(*), max(n) FROM t\nSELECT * FROM pragma_integrity_check"))
                .isEqualTo(kept + "|" + kept + ";ok");
            assertThat("" + db.digest()).isEqualTo(digests.get(kept - 1));
            losses += batch - kept;
          }
        }
        server.send("");
      }
    }
    assertThat(losses).as("lost batches").isPositive();
  }

  private static byte[] afterFailure(Path file, double survival, Random random) throws IOException {
    byte[] written = Files.readAllBytes(file);
    byte[] disk = Arrays.copyOf(Files.readAllBytes(Path.of(file + ".synced")), written.length);
    for (int at = 0; at < written.length; at += BLOCK_BYTES) {
      if (random.nextDouble() < survival) {
        System.arraycopy(written, at, disk, at, Math.min(BLOCK_BYTES, written.length - at));
      }
    }
    return disk;
  }
}
