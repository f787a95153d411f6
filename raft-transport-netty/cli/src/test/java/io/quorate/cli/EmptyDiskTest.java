// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers that were started with empty data directories, as an operator sees them. */
@Timeout(60)
@Tag("slow")
class EmptyDiskTest {
  @Test
  void saysThatTheMajorityIsLost(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("abc").join();
      servers.stopAll();
      servers.startHasty("n1");
      servers.wipe("n2");
      servers.startHasty("n2");
      servers.wipe("n3");
      servers.startHasty("n3");
      assertThat(servers.awaitProblem("have lost their disks"))
          .contains("n2 and n3 have lost their disks, so no majority can elect a leader.")
          .contains("follow \"The majority is lost\" in docs/operate/recovery.md")
          .doesNotContain("Start the missing servers", "Start the group on all its seeds");
      assertThat(servers.awaitProblem("n3 has lost its data"))
          .contains("Look at the servers that still have");

      servers.stopAll();
      String directory = servers.directory("n1").toString();
      assertThat(
              Run.of("force-configuration", "n1", "--data", directory, "--yes").code())
          .isZero();
      servers.start("n1");
      servers.elect("n1");
      servers.wipe("n2");
      servers.start("n2");
      servers.wipe("n3");
      servers.start("n3");
      assertThat(servers.run("member", "add", "n2", servers.address("n2")).code())
          .isZero();
      assertThat(servers.run("member", "add", "n3", servers.address("n3")).code())
          .isZero();
      assertThat(servers.node("n3").propose("de").join().result()).isEqualTo(5);
      servers.awaitHealth();
    }
  }

  @Test
  @Tag("thorough")
  void saysThatAReplacedServerIsNoMember(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("abc").join();
      assertThat(servers.run("member", "remove", "n2").code()).isZero();
      servers.settle();
      servers.stop("n2");
      servers.wipe("n2");
      servers.startHasty("n2");
      assertThat(servers.awaitOutput("n2 +[a-z]", "status").out())
          .containsPattern("n2 +no-member ");
      assertThat(servers.awaitProblem("No cluster has it as a member."))
          .contains("or stop n2 if it was replaced");
    }
  }
}
