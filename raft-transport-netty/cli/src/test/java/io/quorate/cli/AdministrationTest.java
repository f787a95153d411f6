// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Administers a real cluster without TLS. */
@Timeout(60)
@Tag("slow")
class AdministrationTest {
  @TempDir
  private static Path data;

  private static TestServers servers;

  @BeforeAll
  static void start() throws IOException {
    servers = TestServers.start(data);
    servers.node("n1").propose("abc").join();
    // A new cluster soon replaces its connections, and that could lose the message of a transfer.
    servers.stopAll();
    for (String id : List.of("n1", "n2", "n3")) {
      servers.start(id);
    }
    servers.elect("n1");
  }

  @BeforeEach
  void settle() {
    servers.settle();
  }

  @AfterAll
  static void stop() {
    servers.close();
  }

  @Test
  void addsAndRemovesALearner() throws IOException {
    String address = TestServers.freeAddress();
    servers.start("n4", address);
    // The new server cannot carry out the request, so the client asks the next one.
    String asked = address + "," + servers.address("n1");
    String[] command = {"member", "add", "n4", address, "--learner"};
    Run added = Run.of(TestServers.with(asked, command));
    assertThat(added.out()).containsPattern("n4 +" + address + " +no \\(learner\\)");
    servers.settle();
    assertThat(servers.awaitOutput("n4 +[a-z]", "status").out()).containsPattern("n4 +learner");

    assertThat(servers.run("member", "address", "n4", TestServers.freeAddress()).code())
        .isZero();
    Run removed = servers.run("member", "remove", "n4", "--json");
    assertThat(removed.out()).contains("\"id\":\"n3\"").doesNotContain("n4");
    servers.settle();
    assertThat(servers.run("member", "list").out()).contains("n3").doesNotContain("n4");
    servers.stop("n4");
  }

  @Test
  void transfersTheLeadership() {
    assertThat(servers.run("transfer", "n2").out()).contains("n2 is the leader now");
    servers.settle();
    assertThat(servers.run("transfer", "n3").out()).contains("n3 is the leader now");
    servers.settle();
    Run refused = servers.run("transfer", "n9");
    assertThat(refused.err()).startsWith("quorate transfer: ").contains("n9").hasLineCount(1);
    assertThat(refused.code()).isEqualTo(1);
  }

  @Test
  void takesASnapshot() {
    Run run = servers.run("snapshot", "n2");
    assertThat(run.out()).containsPattern("n2 has a snapshot up to entry [0-9]+");
    assertThat(run.code()).isZero();
  }

  @Test
  void decidesOnlyACommandForWhichTheClusterWaits() {
    Run run = servers.run("decide", "2", "--failed", "--yes");
    assertThat(run.err()).contains("waits for no decision").hasLineCount(1);
    assertThat(run.code()).isEqualTo(1);
    assertThat(servers.run("decide", "2", "--yes").code()).isEqualTo(2);
  }

  @Test
  void doesNotSpreadASingleLeader() {
    Run run = servers.run("spread");
    assertThat(run.err()).contains("only one group");
    assertThat(run.code()).isEqualTo(1);
  }
}
