// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pending changes, and the leaders of all groups. */
@Timeout(60)
@Tag("slow")
class RoutineTest {
  private static final String ALL = "--all-groups";

  @TempDir
  private Path data;

  @Test
  @DisplayName("a slow replacement shows its progress, is no problem, and can be cancelled")
  @Tag("thorough")
  void slowReplacement() throws IOException {
    try (TestServers servers = withSlowSnapshots()) {
      servers.start("n4", TestServers.GROUPS, node -> node.seeds(servers.seeds()));
      StringWriter printed = new StringWriter();
      PrintWriter writer = new PrintWriter(printed, true);
      String[] replace = servers.with("member", "replace", "n3", "n4", servers.address("n4"), ALL);
      CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
          () -> Quorate.commandLine().setOut(writer).setErr(writer).execute(replace),
          task -> new Thread(task).start());

      Await.until(
          () -> printed, () -> code.isDone() || printed.toString().contains("of snapshot data"));
      assertThat(code).as(printed.toString()).isNotDone();
      Run status = servers.awaitOutput("(?s)under way in 4 groups .*No problems", "status");
      assertThat(status.out())
          .contains("add voter n4, remove n3. n4 has", "member remove n4 --all-groups");
      assertThat(status.code()).isZero();
      servers.await("member remove n4 --group 2", "status", "--group", "2");
      servers.await("\"newVoters\":[{\"id\":\"n4\",\"matchIndex\":0", "status", "--json");
      assertThat(servers.run("member", "remove", "n2", "--group", "1").err())
          .contains("remove n4 to cancel");

      assertThat(servers.run("member", "remove", "n4", ALL).code()).isZero();
      assertThat(code.join()).isEqualTo(1);
      assertThat(printed.toString()).contains("cancelled by the removal of [n4]");
      for (long group : TestServers.GROUPS) {
        assertThat(servers.node("n1", group).status().configuration().members())
            .containsExactlyElementsOf(servers.seeds().keySet());
      }
      servers.await("\"pendingChanges\":[]", "status", "--json");
    }
  }

  private TestServers withSlowSnapshots() throws IOException {
    TestServers servers = TestServers.ofGroups(data, "n1", "n2", "n3");
    servers.limitSnapshots(2);
    RaftConfig config = Steady.CONFIG.toBuilder()
        .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
        .build();
    for (String id : List.of("n1", "n2", "n3")) {
      servers.start(id, TestServers.GROUPS, node -> node.config(config).bootstrap(servers.seeds()));
    }
    servers.elect("n1");
    for (long group : TestServers.GROUPS) {
      var leader = servers.node("n1", group);
      leader.propose("x").join();
      Steady.awaitSettled(List.of(leader, servers.node("n2", group), servers.node("n3", group)));
      leader.snapshot().join();
      Await.until(() -> leader.status().firstIndex() > 1);
    }
    return servers;
  }

  @Test
  @DisplayName("leaders move in all groups, and spread over the preferred voters that run")
  void priorities() throws IOException {
    try (TestServers servers = TestServers.startGroups(data)) {
      assertThat(servers.run("member", "priority", "n2", "10", ALL).out())
          .contains("n2 has priority 10: 4 groups");
      assertThat(servers.run("member", "priority", "n2", "10", ALL).out())
          .contains("Needed no change: 4 groups");
      assertThat(servers.run("member", "priority", "n1", "10", ALL).code()).isZero();
      assertThat(servers.run("member", "priority", "n9", "1", ALL).code()).isEqualTo(2);
      assertThat(servers.run("member", "priority", "n1", "-1", ALL).code()).isEqualTo(2);
      assertThat(servers.run("transfer", "n9", ALL).code()).isEqualTo(2);
      assertThat(servers.run("transfer", "n3", ALL).out())
          .contains("n3 is the leader now: 4 groups");
      assertThat(servers.run("transfer", "n3", ALL).out()).contains("n3 leads already");

      assertThat(servers.run("spread", "--by-priority").err()).isEmpty();
      Await.until(() -> ledBy(servers, "n1") == 2 && ledBy(servers, "n2") == 2);
      assertThat(servers.run("spread").err()).contains("4 groups", "--by-priority");
      Await.until(() -> ledBy(servers, "n3") > 0);
    }
  }

  @Test
  @DisplayName("the identity that status shows selects a cluster that has no group 0")
  @Tag("thorough")
  void identityOfTheFirstGroup() throws IOException {
    try (TestServers servers = TestServers.startGroups(data)) {
      String identity = servers
          .await("Identity of group 1", "status")
          .out()
          .replaceAll("(?s).*Identity of group 1: (\\w{32}).*", "--identity=$1");

      Run backup = servers.run("backup", data.resolve("backup").toString(), ALL, identity);
      assertThat(backup.code()).as("%s", backup).isZero();
      servers.await("No problems", "status", identity);
      assertThat(servers.run("member", "list", identity).out()).contains("n3");
      assertThat(servers.run("spread", identity).code()).isZero();

      String other = "--identity=" + "1".repeat(32);
      assertThat(servers.run("transfer", "n2", ALL, other, "--timeout=1s").code())
          .isOne();
    }
  }

  private static long ledBy(TestServers servers, String id) {
    return TestServers.GROUPS.stream()
        .filter(group -> servers.node(id, group).status().role() == RaftRole.LEADER)
        .count();
  }
}
