// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class VersionCommandTest {
  @Test
  void showsAndRaisesTheVersion(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.start(data)) {
      servers.node("n1").propose("abc").join();
      assertThat(servers.run("status").out()).doesNotContain("version");
      assertThat(servers.run("status", "--json").out()).contains("\"version\":1");
      assertThat(servers.run("version").out())
          .containsPattern("n3 +1")
          .contains("The commands have version 1.");
      // The refusal comes after two election timeouts. As the only voter, n1 still stays the
      // leader.
      servers
          .node("n1")
          .change(change -> change.demote(NodeId.of("n2")).demote(NodeId.of("n3")))
          .join();
      servers.stop("n1");
      servers.startHasty("n1");
      servers.settle();
      Run refused = servers.run("version", "2");
      assertThat(refused.err()).startsWith("quorate version: [n1, n2, n3] have not announced");
      assertThat(refused.code()).isEqualTo(1);

      servers.install(2);
      for (String id : new String[] {"n1", "n2", "n3"}) {
        servers.stop(id);
        servers.start(id);
      }
      servers.elect("n1");
      Run raised = servers.run("version", "2");
      assertThat(raised.out()).containsPattern("n3 +2").contains("The commands have version 2.");
      assertThat(raised.code()).isZero();
      assertThat(servers.run("version", "2", "--yes").code()).isZero();
      servers.settle();
      assertThat(servers.run("status").out()).contains("The commands have version 2.");
      assertThat(servers.run("version", "--json").out())
          .startsWith("{\"version\":2,\"members\":[{\"id\":\"n1\",\"supports\":2}");
    }
  }
}
