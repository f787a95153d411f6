// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first commands with idempotency keys in a cluster. */
@NullMarked
class KeysBeginTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  @DisplayName("keys work as soon as a leader does, also while a member is down")
  void withOneDown(int seed) {
    try (var cluster = TestCluster.start(3, seed, Sum::correct, Codec.int64())) {
      cluster.keys(Codec.int64(), Duration.ofDays(1));
      cluster.crash(cluster.servers().get(2));
      // No leader is elected yet, so these commands reach it at the start of its term.
      List<CompletableFuture<Applied<Long>>> requests = new ArrayList<>();
      for (NodeId server : cluster.servers().subList(0, 2)) {
        requests.add(cluster.node(server).proposeOnce("key of " + server, 1L));
        requests.add(cluster.node(server).propose(1L));
        requests.add(cluster.node(server).proposeOnce("shared key", 1L));
      }

      List<Long> indexes =
          requests.stream().map(request -> cluster.await(request).index()).toList();
      assertThat(indexes.subList(0, 2)).isSorted();
      assertThat(indexes.subList(3, 5)).isSorted();
      assertThat(cluster.read(Sum::state).value()).isEqualTo(5);
    }
  }
}
