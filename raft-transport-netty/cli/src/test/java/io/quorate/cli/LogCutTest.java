// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Repairs the damaged log of the last server. */
@Timeout(60)
@Tag("slow")
class LogCutTest {
  @Test
  void keepsEverythingBeforeTheDamage(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("before").join();
      servers.settle(); // The next command gets a record of its own.
      long last = servers.node("n1").propose("damaged").join().index() - 1;
      servers.node("n1").propose("after").join();
      servers.settle();
      servers.stopAll();
      String directory = servers.directory("n3").toString();
      Run whole = Run.of("log", "cut", directory, "--yes");
      assertThat(whole.err()).contains("the log of n3 is not damaged, so nothing was changed");
      assertThat(whole.code()).isEqualTo(1);

      Damage.flipOneByte(servers.directory("n3").resolve("log"), "damaged");
      assertThat(cutAndForce(directory).out()).contains("ends at entry " + last + ".");
      servers.start("n3");
      servers.elect("n3");
      assertThat(servers.node("n3").propose("!").join().result()).isEqualTo("before!".length());
    }
  }

  @Test
  void continuesAfterALaterSnapshot(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("damaged").join();
      servers.node("n1").propose("after").join();
      servers.settle();
      long last = servers.node("n3").snapshot().join().lastIncluded().index();
      servers.stopAll();

      Damage.flipOneByte(servers.directory("n3").resolve("log"), "damaged");
      assertThat(cutAndForce(servers.directory("n3").toString()).out())
          .contains("ends at entry " + last + ".");
      servers.start("n3");
      servers.elect("n3");
      assertThat(servers.node("n3").propose("!").join().result())
          .isEqualTo("damagedafter!".length());
    }
  }

  @Test
  void theServerHasNoVoteBeforeItHasTheLostEntries(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("damaged").join();
      servers.settle();
      servers.stopAll();
      Damage.flipOneByte(servers.directory("n3").resolve("log"), "damaged");
      assertThat(
              Run.of("log", "cut", servers.directory("n3").toString(), "--yes").code())
          .isZero();

      servers.wipe("n2");
      servers.startHasty("n2");
      servers.startHasty("n3");
      assertThat(servers.awaitProblem("n3 has lost its data"))
          .doesNotContainPattern("n[0-9] +leader");
      servers.startHasty("n1");
      assertThat(servers.awaitProblem("n2 and n3 have lost their disks"))
          .contains("The majority is lost");
    }
  }

  @Test
  void keepsAGroupThatHasOnlyItsSnapshot(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("saved").join();
      servers.settle();
      long last = servers.node("n3").snapshot().join().lastIncluded().index();
      servers.stopAll();
      for (String id : List.of("n2", "n3")) {
        try (var first =
            Files.newDirectoryStream(servers.directory(id).resolve("log"), "*01-*.log")) {
          Files.write(first.iterator().next(), new byte[4096], StandardOpenOption.WRITE);
        }
      }

      Run nothing = Run.of("log", "cut", servers.directory("n2").toString(), "--yes");
      assertThat(nothing.err()).contains("no entry and no snapshot");
      assertThat(nothing.code()).isEqualTo(1);
      assertThat(cutAndForce(servers.directory("n3").toString()).out())
          .contains("ends at entry " + last + ".");
      servers.start("n3");
      servers.elect("n3");
      assertThat(servers.node("n3").propose("!").join().result()).isEqualTo("saved!".length());
    }
  }

  private static Run cutAndForce(String directory) {
    Run cut = Run.of("log", "cut", directory, "--yes");
    assertThat(cut.err()).isEmpty();
    assertThat(Run.of("force-configuration", "n3", "--data", directory, "--yes").code())
        .isZero();
    return cut;
  }
}
