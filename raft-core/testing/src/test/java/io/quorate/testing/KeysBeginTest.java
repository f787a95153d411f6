// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Requests whose timeouts end while the cluster switches the idempotency keys on. */
@NullMarked
class KeysBeginTest {
  @Test
  @DisplayName("a request that times out just after the keys begin is unknown, and is applied once")
  void timeoutsAroundTheSwitch() {
    try (var cluster = TestCluster.start(3, 1, Sum::correct, Codec.int64())) {
      cluster.keys(Codec.int64(), Duration.ofDays(1));
      NodeId late = cluster.servers().get(2);
      cluster.crash(late);
      NodeId leader = cluster.leader();
      cluster.advance(Duration.ofSeconds(2));
      // A commit takes longer than the distance between two timeouts.
      cluster.servers().forEach(to -> cluster.network().slow(leader, to, 150_000_000));
      List<CompletableFuture<String>> requests = new ArrayList<>();
      for (int i = 1; i <= 60; i++) {
        requests.add(cluster
            .node(leader)
            .proposeOnce("key " + i, 1L, Duration.ofMillis(100L * i))
            .handle((applied, failure) ->
                failure == null ? "applied" : failure.getClass().getSimpleName()));
      }
      cluster.restart(late);

      List<String> outcomes = requests.stream().map(cluster::await).toList();
      assertThat(outcomes.stream().distinct())
          .containsExactly("UnavailableException", "OutcomeUnknownException", "applied");
      long refused = outcomes.stream().filter("UnavailableException"::equals).count();
      cluster.await(cluster.node(leader).proposeOnce("key " + (refused + 1), 1L));
      assertThat(cluster.read(Sum::state).value()).isEqualTo(requests.size() - refused);
    }
  }
}
