// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.SERVERS;
import static io.quorate.compatibility.office.OfficeServer.BANK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.Writes.Write;
import java.util.List;

/**
 * The use of a bank in SQLite, to which all processes write. The servers keep the same rows and
 * digests, whether they open the other release's file or receive its snapshot.
 */
record Books(MixedCluster cluster) implements FurtherGroups {
  /** Also migrates the tables, while the servers have different releases. */
  @Override
  public void lead(String asking, String leader) throws InterruptedException {
    assertThat(cluster.ask(asking, "transfer", BANK, leader)).isEqualTo(leader);
    assertThat(cluster.ask(asking, "propose", BANK, "rebuild")).isEqualTo("0");
  }

  @Override
  public void leaveBehind(String server) throws Exception {
    cluster.compactBeyondStoppedServer(
        BANK, SERVERS.stream().filter(other -> !other.equals(server)).toArray(String[]::new));
  }

  /** Checks that each server has all acknowledged transfers, and all that the last one had. */
  @Override
  public void check() throws InterruptedException {
    cluster.awaitProgress(BANK);
    String books = "";
    for (String server : SERVERS) {
      assertThat(cluster.ask(server, "propose", BANK, "overdraw")).isEqualTo("-1");
      List<Write> earlier = cluster.writes().of(BANK);
      Writes.check(server, earlier, cluster.ask(server, "content", BANK));
      String own = cluster.ask(server, "books", BANK);
      assertThat(own).as("the books of %s", server).startsWith(books);
      books = own;
      assertThat(cluster.ask(server, "findings", BANK))
          .doesNotContain("state-differs", "snapshot-failed");
    }
  }
}
