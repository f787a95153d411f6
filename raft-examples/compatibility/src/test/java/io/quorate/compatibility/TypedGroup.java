// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.MixedCluster.SERVERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.Writes.Write;
import java.util.List;

/** The use of a typed service at version 2, to which all processes write with idempotency keys. */
record TypedGroup(MixedCluster cluster, int group) implements FurtherGroups {
  @Override
  public void lead(String asking, String leader) throws InterruptedException {
    assertThat(cluster.ask(asking, "transfer", group, leader)).isEqualTo(leader);
  }

  @Override
  public void leaveBehind(String server) throws Exception {
    cluster.compactBeyondStoppedServer(
        group, SERVERS.stream().filter(other -> !other.equals(server)).toArray(String[]::new));
  }

  /** Checks that all processes read the same history, and get the first result for a key. */
  @Override
  public void check() throws InterruptedException {
    cluster.awaitProgress(group);
    List<Write> earlier = cluster.writes().of(group);
    Write oldest = earlier.stream().filter(Write::isAcknowledged).findFirst().orElseThrow();
    String starred = cluster.ask("n1", "add", group, "starred-" + earlier.size() + " 3");
    String filed = "";
    for (String reader : PROCESSES) {
      assertThat(cluster.ask(reader, "add", group, oldest.command() + " 0"))
          .isEqualTo(oldest.outcome());
      assertThat(cluster.ask(reader, "add", group, "starred-" + earlier.size() + " 3"))
          .isEqualTo(starred);
      assertThat(cluster.ask(reader, "add", group, "refused -1")).isEqualTo("no such note");
      assertThat(cluster.ask(reader, "stars", group, starred)).isEqualTo("3");

      String content = cluster.ask(reader, "content", group);
      Writes.check(reader, earlier, content);
      assertThat(content).doesNotContain("early");
      String own = cluster.ask(reader, "filed", group);
      assertThat(own).as("the times of the timers on %s", reader).startsWith(filed);
      filed = own;
    }
    for (String server : SERVERS) {
      assertThat(cluster.ask(server, "findings", group))
          .doesNotContain("state-differs", "snapshot-failed");
    }
  }
}
