// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.NEW_CLIENT;
import static io.quorate.compatibility.MixedCluster.OLD_CLIENT;
import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.MixedCluster.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.Writes.Write;
import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.compatibility.typed.NotesClient;
import io.quorate.compatibility.typed.NotesServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A typed service with timers, keys and {@code @Since} fields changes Quorate's release one server
 * at a time, and goes back, while all servers and a client of each release write.
 */
class MixedTypedTest {
  @TempDir(cleanup = ON_SUCCESS)
  private Path directory;

  static List<ReleaseRow> releases() throws IOException {
    return ApiTest.releasesWith("raft-json");
  }

  @ParameterizedTest
  @MethodSource("io.quorate.compatibility.ReleaseRow#recent")
  void anUpgradeAndARollback(ReleaseRow row) throws Exception {
    Path classes = compile(Jars.of(row));
    thereAndBack(Jars.of(row).with(classes), Jars.today().with(classes));
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("releases")
  void aServiceThatTodaysCodeHasCreatedGoesBackToo(ReleaseRow row) throws Exception {
    Path classes = compile(Jars.of(row));
    thereAndBack(Jars.today().with(classes), Jars.of(row).with(classes));
  }

  private Path compile(Jars release) throws IOException {
    Path classes = release.compile(LedgerServer.class, directory.resolve("classes"));
    return release.with(classes).compile(NotesServer.class, classes);
  }

  private void thereAndBack(Jars first, Jars second) throws Exception {
    try (var cluster = new MixedCluster(directory, 1, NotesServer.class, NotesClient.class)) {
      try {
        for (String server : SERVERS) {
          cluster.start(server, first);
        }
        cluster.start(OLD_CLIENT, first);
        cluster.start(NEW_CLIENT, second);
        cluster.awaitProgress();

        replayOnFirstServer(cluster, second);
        for (String caller : PROCESSES) {
          assertThat(cluster.attempt(caller, "add", 0, "early-" + caller + " 1"))
              .contains("CommandFailedException", "needs version 2");
        }
        cluster.await(
            "the version has risen", () -> cluster.attempt("n2", "raise", 0, "").equals("ok 2"));
        replaceOtherServers(cluster, second);

        replayOnFirstServer(cluster, first);
        replaceOtherServers(cluster, first);
      } catch (AssertionError e) {
        throw new AssertionError(e.getMessage() + "\n" + cluster.logs(), e);
      }
    }
  }

  /** Lets n1 replay the entries of the other release after a kill, and then lead. */
  private static void replayOnFirstServer(MixedCluster cluster, Jars next) throws Exception {
    cluster.kill("n1");
    cluster.start("n1", next);
    cluster.awaitProgress();
    cluster.transfer("n1", "n1");
  }

  /** Lets n2 receive a snapshot of the other release, and n3 start from its own. */
  private static void replaceOtherServers(MixedCluster cluster, Jars next) throws Exception {
    compare(cluster);
    cluster.transfer("n3", "n3");
    cluster.stop("n2");
    cluster.compactBeyondStoppedServer("n1", "n3");
    cluster.start("n2", next);
    compare(cluster);

    cluster.stop("n3");
    cluster.start("n3", next);
    compare(cluster);
  }

  /** Checks that all processes read the same history, and get the first result for a key. */
  private static void compare(MixedCluster cluster) throws InterruptedException {
    cluster.awaitProgress();
    List<Write> earlier = cluster.writes().of(0);
    Write oldest = earlier.stream().filter(Write::isAcknowledged).findFirst().orElseThrow();
    String starred = cluster.ask("n1", "add", 0, "starred-" + earlier.size() + " 3");
    String filed = "";
    for (String reader : PROCESSES) {
      assertThat(cluster.ask(reader, "add", 0, oldest.command() + " 0"))
          .isEqualTo(oldest.outcome());
      assertThat(cluster.ask(reader, "add", 0, "starred-" + earlier.size() + " 3"))
          .isEqualTo(starred);
      assertThat(cluster.ask(reader, "add", 0, "refused -1")).isEqualTo("no such note");
      assertThat(cluster.ask(reader, "stars", 0, starred)).isEqualTo("3");

      String content = cluster.ask(reader, "content", 0);
      Writes.check(reader, earlier, content);
      assertThat(content).doesNotContain("early");
      String own = cluster.ask(reader, "filed", 0);
      assertThat(own).as("the times of the timers on %s", reader).startsWith(filed);
      filed = own;
    }
    for (String server : SERVERS) {
      assertThat(cluster.ask(server, "findings", 0))
          .doesNotContain("state-differs", "snapshot-failed");
    }
  }
}
