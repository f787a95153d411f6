// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.ledger.LedgerClient;
import io.quorate.compatibility.ledger.LedgerServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads beside servers of preview 6, which know no question that names a disk. */
@Tag("nightly")
class MixedReadsTest {
  private static final int READS = 40;

  private String lastRead = "";

  @Test
  void readsAreLinearizableWithALeaderOfEitherRelease(@TempDir Path directory) throws Exception {
    Jars release = Jars.of(ReleaseRow.named("preview-6"));
    Path classes = release.compile(LedgerServer.class, directory.resolve("classes"));
    try (var cluster = new MixedCluster(directory, 1, LedgerServer.class, LedgerClient.class)) {
      cluster.start("n1", release.with(classes));
      cluster.start("n2", Jars.today().with(classes));
      cluster.start("n3", Jars.today().with(classes));
      readUnder("n1", cluster);
      readUnder("n2", cluster);

      cluster.kill("n2");
      read("n3", cluster);
      read("n1", cluster);
      cluster.start("n2", release.with(classes));
      readUnder("n2", cluster);
      readUnder("n3", cluster);
    }
  }

  /** Reads on each server just after a write, of whose commit the followers learn last. */
  private void readUnder(String leader, MixedCluster cluster) throws InterruptedException {
    cluster.awaitProgress();
    cluster.transfer(leader, leader);
    for (int i = 0; i < READS; i++) {
      for (String server : MixedCluster.SERVERS) {
        cluster.writes().awaitCommands(cluster.writer(leader), 0, 1);
        read(server, cluster);
      }
    }
  }

  /** Checks that a read sees all acknowledged writes, and all that the last read has seen. */
  private void read(String server, MixedCluster cluster) throws InterruptedException {
    List<Writes.Write> earlier = cluster.writes().of(0);
    String content = cluster.ask(server, "content", 0);
    Writes.check(server, earlier, content);
    assertThat(content).as("the read on %s", server).startsWith(lastRead);
    lastRead = content;
  }
}
