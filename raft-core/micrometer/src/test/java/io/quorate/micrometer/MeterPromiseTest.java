// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Frozen;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The promise of the meters, which dashboards and alarms rely on. */
class MeterPromiseTest {
  private static final String MODULE = "raft-core/micrometer";

  @Test
  @DisplayName("the meters of a node keep their names, tags, types and units")
  void keepsTheMeters() throws IOException {
    try (TestCluster<Long, Long, StateMachine<Long, Long>> cluster =
        TestCluster.start(1, 42, () -> Entry::command, Codec.int64())) {
      check("meters.txt", new RaftMeters(cluster.node(cluster.leader())));
    }
  }

  @Test
  @DisplayName("the meters of a server with groups keep their names, tags, types and units")
  void keepsTheMetersOfAServer() throws IOException {
    try (RaftServer server = RaftServer.builder()
        .transport(new MemoryNetwork().transport(NodeId.of("n1")))
        .storage(MemoryLogStorage.create())
        .start()) {
      check("server-meters.txt", new RaftMeters(server));
    }
  }

  private static void check(String list, RaftMeters meters) throws IOException {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    meters.bindTo(registry);
    new Frozen(MODULE, list)
        .assertNamesKept(
            registry.getMeters().stream().map(meter -> describe(meter.getId())).toList());
  }

  /** Names all tags in one line, because a further tag would split the series of a meter. */
  private static String describe(Meter.Id id) {
    return id.getName() + " "
        + id.getTags().stream().map(tag -> tag.getKey() + "=" + tag.getValue()).toList() + " is a "
        + id.getType() + (id.getBaseUnit() == null ? "" : " in " + id.getBaseUnit());
  }
}
