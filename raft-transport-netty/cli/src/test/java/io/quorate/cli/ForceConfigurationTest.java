// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plays "The majority is lost" of {@code docs/operate/recovery.md}. */
@Timeout(60)
@Tag("slow")
class ForceConfigurationTest {
  @Test
  void theLastServerGoesOnWithoutARestart(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("abc").join();
      servers.node("n3").read(() -> true).join();
      Run healthy = servers.run("force-configuration", "n3", "--yes");
      assertThat(healthy.err()).contains("so there is a majority").hasLineCount(1);
      assertThat(healthy.code()).isEqualTo(1);
      // The last server needs election timers to become the leader.
      servers.stop("n3");
      servers.startHasty("n3");
      servers.settle();

      servers.stop("n1");
      servers.stop("n2");

      Run unconfirmed = Run.answering("no", servers.with("force-configuration", "n3"));
      assertThat(unconfirmed.err())
          .contains("Only [n3] will be members, instead of [n1, n2, n3]", "Nothing was changed");
      assertThat(unconfirmed.code()).isEqualTo(1);
      Run forced = Run.answering("yes", servers.with("force-configuration", "n3", "--json"));
      while (forced.err().contains("in a few seconds")) {
        forced = Run.answering("yes", servers.with("force-configuration", "n3", "--json"));
      }
      assertThat(forced.out()).isEqualToIgnoringNewLines("{\"voters\":[\"n3\"]}");
      assertThat(forced.code()).isZero();
      assertThat(servers.node("n3").propose("de").join().result()).isEqualTo(5);
    }
  }

  @Test
  void needsAClusterOrADirectory() {
    Run run = Run.of("force-configuration", "n3");
    assertThat(run.err()).contains("--cluster", "--server");
    assertThat(run.code()).isEqualTo(2);
  }

  @Test
  void theLastServerBecomesAClusterOfItsOwn(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("abc").join();
      servers.node("n3").read(() -> true).join();
      String directory = servers.directory("n3").toString();
      Run running = Run.of("force-configuration", "n3", "--data", directory, "--yes");
      assertThat(running.err()).contains("in use");
      assertThat(running.code()).isEqualTo(1);
      for (String id : new String[] {"n1", "n2", "n3"}) {
        servers.stop(id);
      }

      Run unconfirmed = Run.answering("no", "force-configuration", "n3", "--data", directory);
      assertThat(unconfirmed.err()).contains("are lost for good", "Nothing was changed", "--yes");
      assertThat(unconfirmed.code()).isEqualTo(1);
      assertThat(Run.of("force-configuration", "n3", "--data", directory, "--highest-token=0")
              .err())
          .contains("must be from 1");
      assertThat(servers.run("force-configuration", "n3", "--highest-token=77").err())
          .contains("needs --data");
      long clock = System.currentTimeMillis();
      Run forced = Run.answering(
          "yes", "force-configuration", "n3", "--data", directory, "--highest-token=77");
      assertThat(forced.out()).contains("[n3]", "with its old data of a forced group");
      assertThat(forced.code()).isZero();

      servers.start("n3");
      servers.elect("n3");
      assertThat(servers.node("n3").propose("de").join().result()).isEqualTo(5);
      assertThat(servers.node("n3").status().term()).isGreaterThan(clock);
      assertThat(servers.run("member", "list").out()).contains("n3").doesNotContain("n1");

      servers.stop("n3");
      Run again = forceAllGroups(directory, 77);
      assertThat(again.out()).contains("with its old data of a forced group");
      assertThat(again.code()).isZero();
      Run tooLate = forceAllGroups(directory, 2 * clock);
      assertThat(tooLate.out() + tooLate.err())
          .contains("the fencing tokens stay", "A repetition does not help")
          .doesNotContain("Repeat");
      assertThat(tooLate.code()).isEqualTo(1);
    }
  }

  @Test
  void aRepetitionKeepsTheOtherSurvivorAndTheHighestToken(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("abc").join();
      // With the vote of n2, the two survivors would be a majority.
      servers.node("n1").change(change -> change.demote(NodeId.of("n2"))).join();
      servers.settle();
      servers.stopAll();

      long token = 2 * System.currentTimeMillis();
      String directory = "--data=" + servers.directory("n3");
      Run wrong = Run.of(
          "force-configuration",
          "n3",
          "typo",
          "--unchecked",
          directory,
          "--yes",
          "--highest-token=" + token);
      assertThat(wrong.code()).as(wrong.err()).isZero();
      Run right = Run.of("force-configuration", "n3", "n2", directory, "--yes");
      assertThat(right.code()).as(right.err()).isZero();

      servers.startHasty("n3");
      servers.startHasty("n2");
      assertThat(servers.node("n3").status().term()).isGreaterThanOrEqualTo(token);
      assertThat(servers.node("n2").propose("de").join()).satisfies(applied -> {
        assertThat(applied.result()).isEqualTo(5);
        assertThat(applied.term()).isGreaterThan(token);
      });
    }
  }

  private static Run forceAllGroups(String directory, long token) {
    return Run.of(
        "force-configuration",
        "n3",
        "--data=" + directory,
        "--all-groups",
        "--yes",
        "--highest-token=" + token);
  }
}
