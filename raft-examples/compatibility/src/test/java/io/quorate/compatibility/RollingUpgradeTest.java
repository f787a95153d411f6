// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.NEW_CLIENT;
import static io.quorate.compatibility.MixedCluster.OLD_CLIENT;
import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.MixedCluster.SERVERS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.Writes.Write;
import io.quorate.compatibility.office.OfficeClient;
import io.quorate.compatibility.office.OfficeServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes of the last release, on its JDK, work beside today's. The application is compiled once,
 * against the old jars. All servers and a client of each release write during the whole test, and
 * only the commands of a server that stops may fail.
 */
class RollingUpgradeTest {
  @TempDir(cleanup = ON_SUCCESS)
  private Path directory;

  private List<FurtherGroups> further = List.of();
  private String step = "";

  @Test
  @DisplayName("servers with TLS, locks, SQLite and a typed service are upgraded, and go back")
  void allFeatures() throws Exception {
    try (var cluster = new MixedCluster(directory, 2, OfficeServer.class, OfficeClient.class)) {
      cluster.enableTls();
      Office office = new Office(cluster);
      further = List.of(
          office,
          new Handles(cluster, office),
          new Registrations(cluster),
          new Books(cluster),
          new TypedGroup(cluster, OfficeServer.NOTES));
      upgradeFrom(Jars.lastRelease(), cluster);
    }
  }

  private void inFurtherGroups(ThrowingConsumer<FurtherGroups> action) {
    further.forEach(action);
  }

  private void upgradeFrom(Jars release, MixedCluster cluster) throws Exception {
    try {
      upgrade(cluster, release.withPrograms(), Jars.today().withPrograms());
    } catch (AssertionError e) {
      throw new AssertionError(
          "The rolling upgrade from " + release + " fails at the step \"" + step
              + "\"; see docs/compatibility.md.\n" + e.getMessage() + "\n" + cluster.logs(),
          e);
    }
  }

  private void upgrade(MixedCluster cluster, Jars old, Jars today) throws Exception {
    step = "new clients use old servers";
    for (String server : SERVERS) {
      cluster.start(server, old);
    }
    cluster.awaitProgress(OfficeServer.BANK); // Each server starts this group last.
    cluster.start(OLD_CLIENT, old);
    cluster.start(NEW_CLIENT, today);
    cluster.awaitProgress();
    inFurtherGroups(FurtherGroups::begin);
    useClient(cluster, NEW_CLIENT, OLD_CLIENT);
    useTool(cluster, today, OLD_CLIENT);

    step = "n1 is upgraded, and gets a snapshot from an old leader";
    restartBehindSnapshot(cluster, "n1", today);
    step = "a new leader has old followers";
    follow(cluster, "n1", "n2");
    step = "a busy new leader with old followers is killed";
    // Commands without pauses let the leader try thrifty replication, if the machine is fast
    // enough.
    cluster.ask("n1", "rush", 0);
    cluster.writes().awaitCommands("rush", 0, 1000);
    cluster.kill("n1");
    cluster.awaitProgress();
    cluster.start("n1", today);
    cluster.awaitProgress();
    checkLedgers(cluster);
    step = "an old leader has a new follower";
    follow(cluster, "n2", "n1");

    step = "the old leader n2 is killed and upgraded";
    cluster.kill("n2");
    cluster.awaitProgress();
    cluster.start("n2", today);
    cluster.awaitProgress();

    step = "the old leader n3 is closed and upgraded";
    cluster.transfer(OLD_CLIENT, "n3");
    inFurtherGroups(groups -> groups.lead("n1", "n3"));
    cluster.stop("n3");
    cluster.start("n3", today);
    cluster.awaitProgress();

    step = "old clients use new servers";
    useClient(cluster, OLD_CLIENT, NEW_CLIENT);
    useTool(cluster, old, NEW_CLIENT);

    step = "n3 goes back with today's data, and gets a snapshot from a new leader";
    takeSnapshots(cluster, "n3");
    cluster.awaitProgress();
    restartBehindSnapshot(cluster, "n3", old);
    follow(cluster, "n3", "n1");
    cluster.kill("n3");
    cluster.awaitProgress();

    step = "n3 is upgraded again";
    cluster.start("n3", today);
    cluster.awaitProgress();
    checkLedgers(cluster);

    for (String server : SERVERS) {
      step = server + " goes back in the rollback of all servers";
      cluster.stop(server);
      cluster.start(server, old);
      cluster.awaitProgress();
    }
    checkLedgers(cluster);
    inFurtherGroups(FurtherGroups::end);
  }

  /** Restarts a server after the others have compacted the entries that it needs next. */
  private void restartBehindSnapshot(MixedCluster cluster, String server, Jars jars)
      throws Exception {
    cluster.stop(server);
    cluster.awaitProgress();
    List<Integer> sizes = new ArrayList<>();
    for (int group = 0; group < cluster.groups(); group++) {
      sizes.add(cluster.ask(OLD_CLIENT, "content", group).split(" ", -1).length);
    }
    for (String other : SERVERS) {
      if (!other.equals(server)) {
        takeSnapshots(cluster, other);
      }
    }
    inFurtherGroups(groups -> groups.leaveBehind(server));
    cluster.start(server, jars);
    cluster.awaitProgress();
    inFurtherGroups(groups -> groups.checkRestored(server));
    for (int group = 0; group < cluster.groups(); group++) {
      assertThat(Integer.parseInt(cluster.ask(server, "restored", group)))
          .as("commands in the snapshot that %s has received for group %d", server, group)
          .isGreaterThanOrEqualTo(sizes.get(group));
    }
    checkLedgers(cluster);
  }

  /** Takes snapshots that contain every command that has completed. */
  private static void takeSnapshots(MixedCluster cluster, String server) throws Exception {
    for (int group = 0; group < cluster.groups(); group++) {
      cluster.ask(server, "content", group);
      cluster.ask(server, "snapshot", group);
    }
  }

  /** Lets a follower send each kind of request to a leader of the other release. */
  private void follow(MixedCluster cluster, String leader, String follower) throws Exception {
    cluster.transfer(follower, leader);
    inFurtherGroups(groups -> groups.lead(follower, leader));
    cluster.awaitProgress();
    administer(cluster, follower, follower);
    checkLedgers(cluster);
    // Each server announces its attributes to the leader after its start.
    long deadline = System.nanoTime() + SECONDS.toNanos(Program.TIMEOUT_SECONDS);
    while (!cluster.ask(follower, "writer", 0, leader).equals(cluster.writer(leader))) {
      assertThat(deadline - System.nanoTime())
          .as("time left for the attributes of %s to reach %s", leader, follower)
          .isPositive();
      cluster.awaitProgress();
    }
  }

  /** Changes the members and proposes a command that fails, in the last group. */
  private static void administer(MixedCluster cluster, String asking, String member)
      throws Exception {
    int group = cluster.groups() - 1;
    assertThat(cluster.ask(asking, "demote", group, member)).isEqualTo("[" + member + "]");
    assertThat(cluster.ask(asking, "promote", group, member)).isEqualTo("[]");
    assertThat(cluster.attempt(asking, "promote", group, "stranger"))
        .contains("MembershipChangeException", "stranger");
    assertThat(cluster.attempt(asking, "fail", group, ""))
        .contains("CommandFailedException", "a bad command");
  }

  /** Sends each kind of request from a client. The other client restores its backup. */
  private static void useClient(MixedCluster cluster, String client, String other)
      throws Exception {
    int group = cluster.groups() - 1;
    cluster.transfer(client, "n2");
    administer(cluster, client, "n3");
    assertThat(cluster.ask(client, "follow", group, client)).isEqualTo(client);
    cluster.ask(client, "snapshot", group, "n1");
    // A report leaves out a server that needs more than a second.
    long deadline = System.nanoTime() + SECONDS.toNanos(Program.TIMEOUT_SECONDS);
    String expected = SERVERS.stream().map(id -> id + "=" + SERVERS).toList().toString();
    String status;
    do {
      cluster.awaitProgress();
      status = cluster.ask(client, "status", group);
    } while (!status.equals(expected) && deadline - System.nanoTime() > 0);
    assertThat(status).isEqualTo(expected);

    List<Write> earlier = cluster.writes().of(0);
    String file = client + ".backup";
    cluster.ask(client, "backup", 0, file);
    Writes.check(file, earlier, cluster.ask(other, "restore", 0, file));
  }

  /** Runs the program {@code quorate}. A client of the other release restores its backup. */
  private static void useTool(MixedCluster cluster, Jars jars, String other) throws Exception {
    List<Write> earlier = cluster.writes().of(0);
    String file = "quorate-" + jars + ".backup";
    // The exit code 1 stands for any finding, such as a slow disk.
    assertThat(runTool(cluster, jars, List.of(0, 1), "status", "--json"))
        .contains("\"n1\"", "\"n2\"", "\"n3\"");
    runTool(cluster, jars, List.of(0), "backup", file, "--group", "0");
    Writes.check(file, earlier, cluster.ask(other, "restore", 0, file));
  }

  /** Returns the output of {@code quorate}, once a server has reported to it within a second. */
  private static String runTool(
      MixedCluster cluster, Jars jars, List<Integer> codes, String... words) throws Exception {
    long deadline = System.nanoTime() + SECONDS.toNanos(Program.TIMEOUT_SECONDS);
    while (true) {
      try (Program tool = cluster.tool(jars, words)) {
        int code = tool.awaitEnd();
        String log = tool.logEnd();
        if (!MixedCluster.isRefusalOfBusyServer(log) || deadline - System.nanoTime() < 0) {
          assertThat(code).as(log).isIn(codes);
          return tool.output();
        }
      }
    }
  }

  /** Checks that every process reads each acknowledged command once, and in the same order. */
  private void checkLedgers(MixedCluster cluster) throws Exception {
    inFurtherGroups(FurtherGroups::check);
    for (int group = 0; group < cluster.groups(); group++) {
      String before = "";
      for (String reader : PROCESSES) {
        List<Write> earlier = cluster.writes().of(group);
        String content = cluster.ask(reader, "content", group);
        Writes.check("the ledger of " + reader + " in group " + group, earlier, content);
        assertThat(content.startsWith(before))
            .as("the ledger of %s in group %d continues the one read before", reader, group)
            .isTrue();
        before = content;
      }
    }
  }
}
