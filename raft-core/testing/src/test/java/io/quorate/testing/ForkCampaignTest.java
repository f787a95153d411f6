// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An operator forces a configuration that the other named server must refuse. The simulation cannot
 * draw that, because its oracles know only one log at a time.
 */
@Tag("clockless")
@Tag("slow")
class ForkCampaignTest {
  private enum Objection {
    HAS_LEADER,
    HAS_MORE_ENTRIES,
    IS_EMPTY
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Campaigns.size(3, 150));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void mistakenForceLosesNoWrite(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Objection objection = Objection.values()[(int) (seed % Objection.values().length)];
    try (var cluster = TestCluster.start(5, seed, Sum::correct, Codec.int64())) {
      List<NodeId> servers = new ArrayList<>(cluster.servers());
      Collections.shuffle(servers, random);
      NodeId forced = servers.get(0);
      NodeId named = servers.get(1);
      List<NodeId> away = objection == Objection.HAS_LEADER ? List.of() : servers.subList(2, 5);
      cluster.propose(1L);
      cluster.settle();
      cluster.crash(forced);
      int missed = objection == Objection.HAS_LEADER ? 0 : 1 + random.nextInt(3);
      cluster.advance(Duration.ofSeconds(5));
      for (int i = 0; i < missed; i++) {
        cluster.await(cluster.node(named).propose(1L));
      }
      away.forEach(cluster::crash);
      if (objection == Objection.IS_EMPTY) {
        cluster.crash(named);
        cluster.restartWiped(named);
      } else if (random.nextBoolean()) {
        cluster.crash(named); // It forgets its leader, and perhaps which entries are committed.
        cluster.restart(named);
      }
      cluster.advance(Duration.ofMillis(random.nextInt(3000)));

      cluster.forceConfiguration(forced, List.of(forced, named));
      cluster.restart(forced);
      cluster.advance(Duration.ofSeconds(10));
      assertThat(cluster.node(forced).status().leader()).as("%s", objection).isNull();

      away.forEach(cluster::restart);
      cluster.advance(Duration.ofSeconds(10));
      NodeId asked = objection == Objection.IS_EMPTY ? away.get(0) : named;
      assertThat(cluster.await(cluster.node(asked).propose(1L)).result()).isEqualTo(missed + 2);
    }
  }
}
