// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.NEW_CLIENT;
import static io.quorate.compatibility.MixedCluster.OLD_CLIENT;
import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.office.OfficeServer.STRUCTURES;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The use of ephemeral entries. Both clients keep theirs through the whole upgrade, and the entries
 * still end with their owner afterwards.
 */
final class Registrations implements FurtherGroups {
  private final MixedCluster cluster;

  Registrations(MixedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void begin() throws Exception {
    assertThat(cluster.ask(OLD_CLIENT, "register", STRUCTURES, "old")).isEqualTo("true");
    assertThat(cluster.ask(NEW_CLIENT, "register", STRUCTURES, "new")).isEqualTo("true");
  }

  @Override
  public void check() throws Exception {
    assertThat(cluster.ask(NEW_CLIENT, "register", STRUCTURES, "old"))
        .as("a transaction whose condition does not hold")
        .isEqualTo("false");
    for (String process : PROCESSES) {
      assertThat(cluster.ask(process, "services", STRUCTURES))
          .as("the ephemeral entries, as %s reads them", process)
          .isEqualTo("[new/host, new/port, old/host, old/port]");
    }
  }

  @Override
  public void end() throws Exception {
    cluster.ask(OLD_CLIENT, "leave", STRUCTURES);
    cluster.await(
        "only the entries of the old client have ended",
        () -> cluster.ask("n3", "services", STRUCTURES).equals("[new/host, new/port]"));
  }
}
