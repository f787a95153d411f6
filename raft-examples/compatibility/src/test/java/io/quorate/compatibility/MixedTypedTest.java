// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.NEW_CLIENT;
import static io.quorate.compatibility.MixedCluster.OLD_CLIENT;
import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.MixedCluster.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.typed.NotesClient;
import io.quorate.compatibility.typed.NotesServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A typed service with timers, keys and {@code @Since} fields changes Quorate's release one server
 * at a time, and goes back, while all servers and a client of each release write.
 */
class MixedTypedTest {
  @TempDir(cleanup = ON_SUCCESS)
  private Path directory;

  @Test
  void anUpgradeAndARollback() throws Exception {
    thereAndBack(Jars.lastRelease().withPrograms(), Jars.today().withPrograms());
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
    FurtherGroups notes = new TypedGroup(cluster, 0);
    notes.check();
    cluster.transfer("n3", "n3");
    cluster.stop("n2");
    cluster.compactBeyondStoppedServer(0, "n1", "n3");
    cluster.start("n2", next);
    notes.check();

    cluster.stop("n3");
    cluster.start("n3", next);
    notes.check();
  }
}
