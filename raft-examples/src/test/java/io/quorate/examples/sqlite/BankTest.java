// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.examples.CodeBlocks;
import io.quorate.model.NodeId;
import io.quorate.testing.TestCluster;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of the guide. */
class BankTest {
  @TempDir
  Path home;

  @Test
  @Tag("slow")
  void firstSteps() throws IOException {
    NodeId self = NodeId.of("n1");
    var seeds = Map.of(self, LoopbackPorts.reserveAddress());

    var bank = new Bank(home.resolve(self + "/state"));
    try (var node = RaftNode.builder(bank, Codec.utf8())
        .transport(NettyTransport.builder("bank", self).listen(seeds.get(self)).build())
        .dataDirectory(home.resolve(self + "/raft"))
        .seeds(seeds)
        .start()) {
      node.propose("migrate 1").join(); // Every server may send this at every start.
      node.propose("open 1 Ada 100").join();
      node.propose("open 2 Grace 0").join();
      String first = node.propose("transfer 1 2 70").join().result(); // done
      String second = node.propose("transfer 1 2 70").join().result(); // not enough money
      long balance = bank.balance(2); // 70
      assertThat(List.of(first, second, balance))
          .isEqualTo(List.of("done", "not enough money", 70L));
    }
  }

  @Test
  @Tag("slow")
  void theRebuildKeepsChildrenAndForeignKeys() {
    try (var cluster = TestCluster.startOnDisk(
        3, 42, RaftConfig.builder().build(), home, Bank::new, Codec.utf8())) {
      assertThat(Stream.of(
                  "migrate 1",
                  "open 1 Ada 100",
                  "open 2 Grace 0",
                  "transfer 1 2 70",
                  "migrate 2",
                  "migrate 1",
                  "transfer 1 2 70")
              .map(command -> cluster.propose(command).result()))
          .containsOnly("done");
      assertThat(cluster.checkStateMachine()).isEmpty();
      assertThat(cluster.propose("transfer 1 3 1").result()).isEqualTo("invalid");
      assertThat(cluster.propose("transfer 1 2 70").result()).isEqualTo("not enough money");
      int transfers = cluster.read(bank -> bank.read(db ->
          db.createStatement().executeQuery("SELECT count(*) FROM transfer").getInt(1)));
      assertThat(transfers).isEqualTo(2);
    }
  }

  @Test
  void theGuideShowsThisCode() throws IOException {
    StringBuilder code = new StringBuilder();
    for (String name : List.of("Bank", "Migrations", "BankFiles", "BankTest")) {
      code.append(CodeBlocks.codeOf("src/test/java/io/quorate/examples/sqlite/" + name + ".java"));
    }
    assertThat(CodeBlocks.shownBy("docs/use/sqlite.md"))
        .isNotEmpty()
        .allSatisfy(
            block -> assertThat(code).containsIgnoringWhitespaces(block.replaceFirst("}\n$", "")));
  }
}
