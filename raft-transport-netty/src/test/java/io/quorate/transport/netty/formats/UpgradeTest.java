// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import static io.quorate.transport.netty.formats.StoredCluster.LEARNER;
import static io.quorate.transport.netty.formats.StoredCluster.STORED_TOTAL;
import static io.quorate.transport.netty.formats.StoredCluster.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.RaftStatus;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This release continues with the data of each earlier one; see docs/compatibility.md. */
@Timeout(60)
@Tag("slow")
class UpgradeTest {
  @ParameterizedTest
  @MethodSource("io.quorate.transport.netty.formats.StoredFormats#releases")
  @DisplayName("servers with the data of an earlier release continue their cluster")
  void upgrade(Path release, @TempDir Path data) throws Exception {
    Frozen.unzip(release.resolve("servers.zip"), data);
    try (StoredCluster cluster = new StoredCluster(data)) {
      RaftStatus first = cluster.start(VOTERS.get(0)).status();
      checkConfiguration(first.configuration());
      assertThat(first.snapshotIndex()).isPositive();

      // The first command waits for the second server, and the last server misses some of them.
      CompletableFuture<Applied<Long>> waiting = cluster.node(VOTERS.get(0)).propose(1L);
      cluster.start(VOTERS.get(1)).propose(1L).join();
      waiting.join();
      cluster.start(VOTERS.get(2)).propose(1L).join();

      for (String line : Files.readAllLines(release.resolve("requests.txt"))) {
        checkRepetition(cluster, line.split(" "));
      }

      // The learner has another address than in the data, and an empty disk.
      String address = cluster.address(LEARNER);
      cluster.start(LEARNER);
      cluster
          .node(VOTERS.get(0))
          .change(change -> change.address(LEARNER, address))
          .join();
      for (NodeId id : List.of(VOTERS.get(0), VOTERS.get(1), VOTERS.get(2), LEARNER)) {
        assertThat(cluster.total(id)).as("total of %s", id).isEqualTo(STORED_TOTAL + 6);
      }
      Await.until(cluster.node(LEARNER), () -> cluster.node(LEARNER).status().snapshotIndex() > 0);
    }
  }

  private static void checkConfiguration(ClusterConfiguration stored) {
    assertThat(stored.voters()).isEqualTo(VOTERS);
    assertThat(stored.learners()).containsExactly(LEARNER);
    assertThat(stored.version()).isEqualTo(2);
    assertThat(stored.member(VOTERS.get(2)).attributes())
        .isEqualTo(Map.of("name", "server " + VOTERS.get(2)));
  }

  /** Repeats a request of the earlier release. The servers must not apply the command again. */
  private static void checkRepetition(StoredCluster cluster, String[] exchange) {
    ClientResponse before = ClientResponse.fromBytes(bytes(exchange[1]));
    // Like every client, ask again if an election has left the request without an outcome.
    ClientResponse now = Await.value(
        () -> ClientResponse.fromBytes(cluster.request(bytes(exchange[0]))),
        answer -> answer.outcome() != Outcome.TRY_AGAIN && answer.outcome() != Outcome.UNKNOWN);
    assertThat(now.outcome()).isEqualTo(before.outcome());
    assertThat(now.content()).isEqualTo(before.content());
  }

  private static Bytes bytes(String hex) {
    return Bytes.wrap(HexFormat.of().parseHex(hex));
  }
}
