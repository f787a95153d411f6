// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.console.ProgressBar;
import io.quorate.cli.directory.OfflineRepair;
import io.quorate.cli.recovery.CheckedBackups;
import io.quorate.fixtures.Steady;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class AllGroupsTest {
  private static final String ALL = "--all-groups";

  @TempDir
  private Path data;

  @Test
  void showsTheServersAndTheGroupsWithProblems() throws IOException {
    try (TestServers servers = TestServers.startGroups(data)) {
      Run healthy = servers.await("No problems.", "status");
      assertThat(healthy.out()).containsPattern("n1 .* yes +4 +4 +0").contains("4 groups, 0 with");
      assertThat(healthy.code()).isZero();
      servers.await("yes    4 groups (1-4)", "member", "list");

      servers.node("n3", 2).close();
      servers.node("n3", 3).close();
      Run two = servers.await("not-running in 2 groups (2-3): n3 answers", "status");
      assertThat(two.code()).isEqualTo(1);
      servers.await("\"unhealthyGroups\":[2,3]", "status", "--json");

      servers.stop("n2");
      assertThat(servers.await("no-answer in 4 groups (1-4): n2", "status").out())
          .containsPattern("n2 +" + Pattern.quote(servers.address("n2")) + " +no ");
    }
  }

  @Test
  void replacesAServerInAllGroups() throws IOException {
    try (TestServers servers = TestServers.startGroups(data)) {
      servers.stop("n3");
      servers.start("n4", TestServers.GROUPS, node -> node.seeds(servers.seeds()));
      String address = servers.address("n4");
      assertThat(servers.run("member", "replace", "n33", "n5", address, ALL).err())
          .contains("member of no group");
      assertThat(servers
              .run("member", "replace", "n3", "n4", address, "--group", "2")
              .code())
          .isZero();

      Run rest = servers.run("member", "replace", "n3", "n4", address, ALL);

      assertThat(rest.out())
          .contains("n4 has replaced n3: 3 groups (1, 3-4).", "Already without n3: group 2.");
      assertThat(rest.code()).isZero();
      assertThat(servers.await("No problems.", "status").out()).doesNotContain("n3");
      assertThat(servers.run("member", "replace", "n3", "n4", address, ALL).code())
          .isZero();
      assertThat(servers.run("member", "replace", "n33", "n2", address, ALL).code())
          .isEqualTo(2);
      Run noGroup = servers.run("transfer", "--group", "9", "--timeout", "1h");
      assertThat(noGroup.err()).contains("does not run group 9", "[1, 2, 3, 4]");
      assertThat(noGroup.code()).isEqualTo(2);
    }
  }

  @Test
  void addsMovesAndRemovesAServerInAllGroups() throws IOException {
    try (TestServers servers = TestServers.startGroups(data)) {
      servers.start("n4", TestServers.GROUPS, node -> node.seeds(servers.seeds()));
      String[] add = {"member", "add", "n4", servers.address("n4"), ALL};
      assertThat(servers.run(add).out()).contains("Added n4: 4 groups (1-4).");
      assertThat(servers.run(add).out()).contains("Already with n4: 4 groups (1-4).");

      servers.stop("n4");
      String moved = servers.address("n5");
      assertThat(servers.run("member", "address", "n4", moved, ALL).out())
          .contains("n4 is now at " + moved + ": 4 groups (1-4).");
      assertThat(servers.run("member", "address", "n44", moved, ALL).code()).isEqualTo(2);

      Run removed = servers.run("member", "remove", "n4", ALL);
      assertThat(removed.out()).contains("Removed n4: 4 groups (1-4).");
      assertThat(removed.code()).isZero();
      assertThat(servers.run("member", "remove", "n4", ALL).code()).isEqualTo(2);
    }
  }

  @Test
  void continuesNoBackupAndRestoresOnlyAWholeOne() throws IOException {
    Path backup = data.resolve("backup");
    try (TestServers restored = TestServers.ofGroups(data.resolve("new"), "n1")) {
      try (TestServers old = TestServers.startGroups(data)) {
        for (String id : List.of("n2", "n3", "n1")) {
          old.node(id, 4).stepDown();
          old.node(id, 4).close();
        }
        Run first = old.run("backup", ALL, backup.toString());
        assertThat(first.out())
            .contains("Backed up: 3 groups (1-3).", "Failed: group 4", "incomplete");
        assertThat(first.code()).isEqualTo(1);
        assertThat(restore(backup, restored).out())
            .contains("group 4: its backup is missing", "Nothing was restored");
        assertThat(restored.directory("n1")).doesNotExist();

        for (String id : List.of("n1", "n2", "n3")) {
          old.start(id, List.of(4L), node -> node.restart());
        }
        Steady.elect(List.of(old.node("n1", 4)));
        Run again = old.run("backup", ALL, backup.toString());
        assertThat(again.err()).contains("choose a new directory");
        assertThat(again.code()).isEqualTo(1);
        Files.move(backup, data.resolve("failed"));
        assertThat(old.run("backup", ALL, backup.toString()).out())
            .contains("Backed up: 4 groups (1-4).", "contains all groups");
        assertThat(old.run("backup", ALL, backup.toString()).err()).contains("replaces no other");
      }
      assertThat(Run.of("backup", "verify", backup.toString()).out())
          .contains("4 of the 4 groups of texts");
      try (TestServers other = TestServers.ofGroups(data.resolve("other"), "n1")) {
        assertThat(restore(backup.resolve("g2.backup"), other).err()).contains("only group 2");
        assertThat(restore(backup, other).err()).contains("there are data of g2 already");
      }

      interruptRestore(backup, restored);
      assertThatThrownBy(() -> restored.start("n1", List.of(), node -> {}))
          .hasMessageContaining("has not ended");
      assertThat(restore(backup, restored).out())
          .contains("Restored: 3 groups (2-4).", "earlier: group 1.");
      restored.start("n1", TestServers.GROUPS, node -> node.restart());
      restored.elect("n1");
      for (long group : TestServers.GROUPS) {
        assertThat(restored.node("n1", group).propose("").join().result()).isEqualTo(group);
      }
    }
  }

  private static void interruptRestore(Path backup, TestServers servers) throws IOException {
    NodeId n1 = NodeId.of("n1");
    Map<NodeId, String> seeds = Map.of(n1, servers.address("n1"));
    CheckedBackups checked = CheckedBackups.of(backup, total -> new ProgressBar(null, "", total));
    try (OfflineRepair repair = OfflineRepair.beginRestore(
        servers.directory("n1"), n1, seeds, checked.set().groups(), checked.identity())) {
      repair.restore(new GroupId(1), backup.resolve("g1.backup"), seeds);
    }
  }

  private static Run restore(Path backup, TestServers servers) {
    return Run.of(
        "restore",
        backup.toString(),
        "--data",
        servers.directory("n1").toString(),
        "--self",
        "n1",
        "--seeds",
        "n1=" + servers.address("n1"));
  }

  @Test
  void backsUpAndForcesAllGroupsWithoutAMajority() throws IOException {
    try (TestServers servers = TestServers.startGroups(data)) {
      List.of("n3", "n2", "n1").forEach(servers::stop);
      servers.start("n1", TestServers.GROUPS, node -> node.restart());

      Run usual = servers.run("backup", ALL, data.resolve("sure").toString());
      assertThat(usual.out())
          .contains("Failed: 4 groups (1-4): no quorum of the voters answers", "--without-quorum");
      assertThat(usual.code()).isEqualTo(1);
      String rescue = data.resolve("local").toString();
      assertThat(servers
              .run("backup", ALL, rescue, "--without-quorum", "--require-quorum")
              .code())
          .isEqualTo(2);
      Run local = servers.run("backup", ALL, rescue, "--without-quorum", "--json");
      assertThat(local.err()).contains("for 4 groups (1-4)", "without a quorum");
      assertThat(local.out()).contains("\"unconfirmed\":[1,2,3,4]");
      assertThat(local.code()).isZero();
      assertThat(Run.of("backup", "verify", rescue).err()).contains("without a quorum");

      servers.stop("n1");
      String n1 = servers.directory("n1").toString();
      Run copied = Run.of("backup", ALL, data.resolve("copied").toString(), "--data", n1);
      assertThat(copied.err()).contains("only the newest intact snapshot of n1");
      assertThat(copied.code()).isZero();

      assertThat(Run.of("force-configuration", ALL, "n1", "n2", "--data", n1, "--yes")
              .err())
          .contains("later log");
      assertThat(Run.of("force-configuration", ALL, "n1", "--data", n1, "--yes").out())
          .contains("Forced: 4 groups");
      servers.start("n1", TestServers.GROUPS, node -> node.restart());
      servers.elect("n1");
      servers.await("No problems.", "status");
      assertThat(servers.run("force-configuration", ALL, "n1").out())
          .contains("quorum already: 4 groups");
    }
  }

  @Test
  void eachChangeOfOneGroupNeedsAChoiceAmongSeveral() throws IOException {
    try (TestServers servers = TestServers.ofGroups(data, "n1", "n2")) {
      for (String id : List.of("n1", "n2")) {
        servers.start(id, List.of(0L, 1L), node -> node.bootstrap(servers.seeds()));
      }
      Steady.elect(List.of(servers.node("n1", 0)));
      for (String command : List.of("member priority n1 1", "transfer n1", "member remove n2")) {
        Run run = servers.run(command.split(" "));
        assertThat(run.err()).as(command).containsOnlyOnce("leaves out group 1");
        assertThat(run.code()).as("%s: %s", command, run).isEqualTo(2);
        Run chosen = servers.run((command + " --group 0").split(" "));
        assertThat(chosen.code()).as("%s: %s", command, chosen).isZero();
      }
      for (String command : List.of("snapshot n1", "version 1")) {
        Run run = servers.run(command.split(" "));
        assertThat(run.err()).as(command).containsOnlyOnce("leaves out group 1");
        assertThat(run.code()).as("%s: %s", command, run).isZero();
      }
      assertThat(servers.run("snapshot", "n1").err()).doesNotContain(ALL);
      assertThat(servers.run("snapshot", "n1", "--group", "0").err()).isEmpty();
      assertThat(servers.run("version").err()).isEmpty();
    }
  }
}
