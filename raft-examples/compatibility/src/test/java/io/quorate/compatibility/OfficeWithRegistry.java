// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.NEW_CLIENT;
import static io.quorate.compatibility.MixedCluster.OLD_CLIENT;
import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.office.OfficeServer.STRUCTURES;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An {@link OfficeWithHandles} that begins with version 3 of the structures. Both clients keep
 * ephemeral entries through the whole upgrade, which still end with their owner afterwards.
 */
final class OfficeWithRegistry implements FurtherGroups {
  private final MixedCluster cluster;
  private final OfficeWithHandles office;

  OfficeWithRegistry(MixedCluster cluster) {
    this.cluster = cluster;
    office = new OfficeWithHandles(cluster, 3);
  }

  @Override
  public void begin() throws Exception {
    office.begin();
    assertThat(cluster.ask(OLD_CLIENT, "register", STRUCTURES, "old")).isEqualTo("true");
    assertThat(cluster.ask(NEW_CLIENT, "register", STRUCTURES, "new")).isEqualTo("true");
  }

  @Override
  public void lead(String asking, String leader) throws Exception {
    office.lead(asking, leader);
  }

  @Override
  public void leaveBehind(String server) throws Exception {
    office.leaveBehind(server);
  }

  @Override
  public void checkRestored(String server) throws Exception {
    office.checkRestored(server);
  }

  @Override
  public void check() throws Exception {
    office.check();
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
    office.end();
    cluster.ask(OLD_CLIENT, "leave", STRUCTURES);
    cluster.await(
        "only the entries of the old client have ended",
        () -> cluster.ask("n3", "services", STRUCTURES).equals("[new/host, new/port]"));
  }
}
