// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static io.quorate.compatibility.MixedCluster.NEW_CLIENT;
import static io.quorate.compatibility.MixedCluster.OLD_CLIENT;
import static io.quorate.compatibility.MixedCluster.PROCESSES;
import static io.quorate.compatibility.office.OfficeServer.STRUCTURES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * The use of lock handles. The old client keeps a handle through the whole upgrade, all processes
 * renew another one by its token, and the servers end the leases of a third lock. Each process also
 * listens to the map of the {@link Office}.
 */
final class Handles implements FurtherGroups {
  private final MixedCluster cluster;
  private final Office office;
  private String parcel = "";
  private long bell;

  Handles(MixedCluster cluster, Office office) {
    this.cluster = cluster;
    this.office = office;
  }

  @Override
  public void begin() throws Exception {
    cluster.ask(OLD_CLIENT, "open-door", STRUCTURES);
    parcel = cluster.ask(NEW_CLIENT, "take-parcel", STRUCTURES);
    checkHandles();
  }

  @Override
  public void check() throws Exception {
    checkHandles();
    for (String process : PROCESSES) {
      cluster.await(
          "the listener of " + process + " has heard " + office.notes(),
          () -> cluster.ask(process, "heard", STRUCTURES).equals(office.notes()));
    }
  }

  @Override
  public void end() throws Exception {
    assertThat(cluster.ask(OLD_CLIENT, "close-door", STRUCTURES)).isEqualTo("true");
    assertThat(cluster.ask(NEW_CLIENT, "try-door", STRUCTURES)).isEqualTo("true");
    assertThat(cluster.ask(OLD_CLIENT, "release-parcel", STRUCTURES, parcel)).isEqualTo("true");
    assertThat(cluster.ask(NEW_CLIENT, "renew-parcel", STRUCTURES, parcel)).isEqualTo("false");
  }

  private void checkHandles() throws Exception {
    assertThat(cluster.ask(OLD_CLIENT, "holds-door", STRUCTURES))
        .as("the old client counts its handle as held")
        .isEqualTo("true");
    for (String process : PROCESSES) {
      assertThat(cluster.ask(process, "try-door", STRUCTURES))
          .as("%s gets the lock of the old client's handle", process)
          .isEqualTo("false");
      assertThat(cluster.ask(process, "renew-parcel", STRUCTURES, parcel))
          .as("%s renews a handle by its token", process)
          .isEqualTo("true");
    }
    for (String client : List.of(OLD_CLIENT, NEW_CLIENT)) {
      ring(client);
    }
  }

  /** Takes a lock whose last handle nobody has released. */
  private void ring(String client) throws Exception {
    long fence = Long.parseLong(cluster.ask(client, "ring", STRUCTURES));
    assertThat(fence).as("the token after the end of a lease").isGreaterThan(bell);
    bell = fence;
  }
}
