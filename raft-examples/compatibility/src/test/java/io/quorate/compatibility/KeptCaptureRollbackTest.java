// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.compatibility.office.CapturingServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server crashes while it has the files of a capture instead of a copy. */
@Tag("nightly")
class KeptCaptureRollbackTest {
  @TempDir
  Path directory;

  @Test
  @DisplayName("preview 4 starts on its directories, discards the files, and restores its backup")
  void rollsBack() throws Exception {
    Jars jars = Jars.of(ReleaseRow.named("preview-4"));
    Path classes = jars.compile(LedgerServer.class, directory.resolve("classes"));
    Jars release = jars.with(classes);
    release.compile(CapturingServer.class, classes);
    Jars today = Jars.today().with(classes);
    Path state = directory.resolve("server/state");

    run(today, "a", "crash-in-capture");
    assertThat(state).isDirectoryContaining("glob:**/scratch-*");
    assertThat(run(release, "b", "close")).isEqualTo("a b");

    run(today, "c", "crash-after-backup");
    assertThat(state).isDirectoryContaining("glob:**/scratch-*");
    assertThat(run(release, "d", "close")).isEqualTo("a b c d");
    assertThat(state).isDirectoryNotContaining("glob:**/scratch-*");

    assertThat(run(release, "e", "restore")).isEqualTo("a b c e");
  }

  private String run(Jars jars, String command, String action) throws Exception {
    List<String> arguments = List.of(CapturingServer.class.getName(), command, action);
    return Program.run("server", jars, directory, arguments);
  }
}
