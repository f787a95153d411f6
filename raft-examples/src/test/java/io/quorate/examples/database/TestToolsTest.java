// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.examples.CodeBlocks;
import io.quorate.model.NodeId;
import io.quorate.testing.Simulation;
import io.quorate.testing.SimulationReport;
import io.quorate.testing.TestCluster;
import io.quorate.testing.contract.DurableStateContract;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The store under the test tools, with real files. */
@Tag("slow")
class TestToolsTest {
  @TestFactory
  Stream<DynamicTest> rocksDbKeepsTheContract() {
    return DurableStateContract.checks(new StoreWorkload()).stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  @Test
  @DisplayName("no command is lost or applied twice while the leaders of a TestCluster crash")
  void testCluster(@TempDir Path directory) {
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder()
            .everyEntries(8)
            .trailingEntries(0)
            .build())
        .build();
    try (var cluster =
        TestCluster.startOnDisk(3, 42, config, directory, RocksStore::new, Change.CODEC)) {
      for (int round = 0; round < 4; round++) {
        NodeId leader = cluster.leader();
        cluster.propose(List.of(Change.add("a", 1)));
        cluster.crash(leader);
        for (int i = 0; i < 4 * round; i++) {
          cluster.propose(List.of(Change.add("a", 1)));
        }
        cluster.restart(leader);
        cluster.settle();
      }
      assertThat(cluster.servers())
          .extracting(id -> cluster.stateMachine(id).get("a"))
          .containsOnly("28");
    }
  }

  @Test
  @DisplayName("the guide shows the code of this package")
  void guide() throws IOException {
    String code = CodeBlocks.codeOf("src/main/java/io/quorate/examples/database/RocksStore.java")
        + CodeBlocks.codeOf("src/test/java/io/quorate/examples/database/StoreWorkload.java")
        + CodeBlocks.codeOf("src/test/java/io/quorate/examples/database/TestToolsTest.java");
    assertThat(CodeBlocks.shownBy("docs/use/databases.md").stream()
            .filter(block -> block.contains("@"))
            .flatMap(block -> Stream.of(block.split("\n\n"))))
        .isNotEmpty()
        .allSatisfy(part -> assertThat(code).containsIgnoringWhitespaces(part));
  }

  /** {@code -Dseeds=100} runs more, and {@code -Dfirst} sets the first one. */
  @Test
  @DisplayName("RocksDB passes the simulation")
  @Tag("thorough")
  void simulation() throws ReflectiveOperationException {
    long first = Long.getLong("first", 1);
    SimulationReport report = Simulation.of(new StoreWorkload())
        .nodes(3)
        .seeds(first, first - 1 + Long.getLong("seeds", 1))
        .run();
    report.requireNoFailures();
    Method outcomes = SimulationReport.class.getDeclaredMethod("outcomes");
    outcomes.setAccessible(true);
    Map<?, ?> counts = (Map<?, ?>) outcomes.invoke(report);
    System.out.println(
        "kept checkpoints sent: " + counts.get("database: kept capture read to its end"));
  }
}
