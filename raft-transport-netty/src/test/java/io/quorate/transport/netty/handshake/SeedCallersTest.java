// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Member B of a cluster calls the empty seed A. No address is really dialled. */
class SeedCallersTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final List<Message> holds = new ArrayList<>();
  private final List<NodeAddress> asked = new ArrayList<>();
  private final SeedCallers callers =
      new SeedCallers((address, end, attempt) -> asked.add(address));
  private final LocalEnd seed = RawEnd.localEnd(
      "cluster",
      new ClusterView(
          A,
          ClusterNumber.UNKNOWN,
          7,
          ClusterConfiguration.ofVoters(Map.of(A, "staging.test:1")),
          true),
      holds::add);

  private void call(String dialled, long second) {
    var hello = RawEnd.hello("cluster", B, A).setCalledAddress(dialled);
    hello.getIntroductionBuilder().setClusterHash(5);
    callers.onCall(seed, B, NodeAddress.of("b.test:1"), hello.build(), second * 1_000_000_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"staging.test:1", ""})
  void returnsAtOnceAtItsOwnAddressAndForAnEarlierRelease(String dialled) {
    call(dialled, 0);
    assertThat(asked).hasSize(1);
  }

  @Test
  void returnsAtAnotherAddressOnlyIfTheCallsOutlastTheDnsCache() {
    for (long second : new long[] {0, 30, 100, 130}) {
      call("production.test:1", second);
    }
    assertThat(holds).hasSize(4);
    assertThat(asked).isEmpty();

    call("production.test:1", 136);
    assertThat(asked).hasSize(1);
  }
}
