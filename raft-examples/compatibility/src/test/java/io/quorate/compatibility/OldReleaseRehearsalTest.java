// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The driver of a rehearsal must run on the jars and the JDK of the last release. */
class OldReleaseRehearsalTest {
  @TempDir
  private Path directory;

  @Test
  void aProgramOfTheLastReleaseIsRehearsedBesideTodays() throws Exception {
    NodeId self = new NodeId("a");
    Path data = directory.resolve("data");
    try (var node = RaftNode.builder((Entry<String> entry) -> entry.index(), Codec.utf8())
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .bootstrap(List.of(self))
        .start()) {
      for (int i = 0; i < 20; i++) {
        node.propose("command-" + i).join();
      }
    }
    Jars jars = Jars.lastRelease().withPrograms();
    Release old = Release.of(jars.asOption())
        .javaHome(jars.javaHome())
        .stateMachine(LedgerServer.class.getPackageName() + ".Ledger")
        .codec("Codec#utf8")
        .resultCodec("Codec#int64");

    RehearsalReport report = Rehearsal.of(data).run(old, Release.ofThisJvm()).requireSame();

    assertThat(report.commands()).isEqualTo(20);
    assertThat(report.notes()).allMatch(note -> note.startsWith("Digests were not compared"));
  }
}
