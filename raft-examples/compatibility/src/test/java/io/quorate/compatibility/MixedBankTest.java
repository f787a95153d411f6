// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.bank.BankServer;
import io.quorate.compatibility.ledger.LedgerClient;
import io.quorate.compatibility.ledger.LedgerServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A bank in SQLite changes its release one server at a time, while all servers write. They keep the
 * same rows and digests, whether they open the other release's file or receive its snapshot.
 */
class MixedBankTest {
  @TempDir(cleanup = ON_SUCCESS)
  private Path directory;

  @Test
  void anUpgradeAndARollback() throws Exception {
    Path classes = compile(Jars.lastRelease());
    thereAndBack(Jars.lastRelease().with(classes), Jars.today().with(classes));
  }

  private Path compile(Jars release) throws Exception {
    Path classes = release.compile(LedgerServer.class, directory.resolve("classes"));
    return release.with(classes).compile(BankServer.class, classes);
  }

  private void thereAndBack(Jars first, Jars second) throws Exception {
    try (var cluster = new MixedCluster(directory, 1, BankServer.class, LedgerClient.class)) {
      try {
        for (String server : SERVERS) {
          cluster.start(server, first);
        }
        compareBooks(cluster);
        replaceAll(cluster, second);
        replaceAll(cluster, first);
      } catch (AssertionError e) {
        throw new AssertionError(e.getMessage() + "\n" + cluster.logs(), e);
      }
    }
  }

  private void replaceAll(MixedCluster cluster, Jars next) throws Exception {
    cluster.kill("n1");
    cluster.awaitProgress();
    cluster.start("n1", next);
    cluster.awaitProgress();
    cluster.transfer("n1", "n1");
    assertThat(cluster.ask("n2", "propose", 0, "rebuild")).isEqualTo("0");
    compareBooks(cluster);

    cluster.transfer("n3", "n3");
    cluster.stop("n2");
    cluster.compactBeyondStoppedServer(0, "n1", "n3");
    cluster.start("n2", next);
    compareBooks(cluster);

    cluster.stop("n3");
    cluster.start("n3", next);
    compareBooks(cluster);
  }

  /** Checks that each server has all acknowledged transfers, and all that the last one had. */
  private static void compareBooks(MixedCluster cluster) throws InterruptedException {
    cluster.awaitProgress();
    String books = "";
    for (String server : SERVERS) {
      assertThat(cluster.ask(server, "propose", 0, "overdraw")).isEqualTo("-1");
      List<Writes.Write> earlier = cluster.writes().of(0);
      Writes.check(server, earlier, cluster.ask(server, "content", 0));
      String own = cluster.ask(server, "books", 0);
      assertThat(own).as("the books of %s", server).startsWith(books);
      books = own;
    }
  }
}
