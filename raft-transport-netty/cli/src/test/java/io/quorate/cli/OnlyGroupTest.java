// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Steady;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands without {@code --group} in a cluster that has no group 0. */
@Timeout(120)
@Tag("thorough")
class OnlyGroupTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");
  private static final String NOTE = "Using group 7, the only group";

  @Test
  void onlyCommandsThatCanBeUndoneTakeTheOnlyGroup(@TempDir Path data) throws IOException {
    try (TestServers servers = TestServers.ofGroups(data, "n1", "n2", "n3")) {
      for (String id : IDS) {
        servers.start(id, List.of(7L), node -> node.bootstrap(servers.seeds()));
      }
      Steady.elect(List.of(servers.node("n1", 7)));
      servers.node("n1", 7).propose("x").join();
      servers.settle();
      String backup = data.resolve("backup").toString();

      assertTaken(servers.run("backup", backup));
      assertTaken(servers.run("snapshot", "n1"));
      assertTaken(servers.run("transfer", "n2"));
      assertTaken(servers.run("version"));
      assertRefused(servers.run("version", "1"));
      assertRefused(servers.run("version", "--group=0"));
      assertRefused(servers.run("member", "remove", "n3"));

      servers.start("n3", List.of(8L), node -> node.bootstrap(servers.seeds()));
      assertRefused(servers.run("version"));

      servers.stop("n3");
      assertTaken(servers.run("version"));
      Run doubtful = servers.run("backup", backup + "2", "--timeout=1");
      assertThat(doubtful.code()).isEqualTo(2);
      assertThat(doubtful.err()).contains("Add --all-groups, or --group 7").doesNotContain(NOTE);
      assertThat(Path.of(backup + "2")).doesNotExist();
    }
  }

  private static void assertTaken(Run run) {
    assertThat(run.err()).contains(NOTE).doesNotContain("group 0");
    assertThat(run.code()).as(run.err()).isZero();
  }

  private static void assertRefused(Run run) {
    assertThat(run.err()).contains("Choose one with --group");
    assertThat(run.code()).isEqualTo(2);
  }
}
