// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two programs of the ledger, as processes. */
@Tag("slow")
class LedgerClientTest {
  @TempDir
  Path home;

  private void expect(Class<?> main, String arguments, int exitCode, String line) throws Exception {
    ProcessBuilder command = Jvm.quick().running(main, (Object[]) arguments.split(" ", -1));
    try (var process = ChildProcess.start(command, Files.createTempFile(home, "run", ".log"))) {
      assertThat(process.awaitExit(Await.LIMIT)).as(process::output).isEqualTo(exitCode);
      assertThat(process.output().lines()).contains(line);
    }
  }

  @Test
  @Tag("thorough")
  void aRetryMovesNoMoneyAndARefusalHasItsReason() throws Exception {
    try (var servers =
        new LedgerProcesses(home, List.of("n1"), System.getProperty("java.class.path"))) {
      String at = "--servers " + servers.address("n1");
      expect(LedgerClient.class, at + " open ann 100", 0, "true");
      expect(LedgerClient.class, at + " open bob 0", 0, "true");
      for (int attempt = 0; attempt < 2; attempt++) {
        expect(
            LedgerClient.class,
            at + " transfer a ann bob 70",
            0,
            "Moved[fromCents=30, toCents=70]");
      }
      expect(LedgerClient.class, at + " hold ann 31 30s", 2, "refused: not enough money");
      expect(LedgerClient.class, at + " balance bob", 0, "70");
    }
  }

  @Test
  void aServerWithWrongArgumentsPrintsItsUsage() throws Exception {
    expect(LedgerServer.class, "n1", 2, LedgerServer.USAGE);
    expect(LedgerServer.class, "n2 n1=127.0.0.1:1 " + home, 2, LedgerServer.USAGE);
  }
}
