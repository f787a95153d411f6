// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HandshakeGroupTest {
  @Test
  @DisplayName("a new server with many groups mostly calls in one to which it has been added")
  void addedToOne() {
    NodeId self = NodeId.of("n4");
    NodeId leader = NodeId.of("n1");
    ClusterRegistry registry = new ClusterRegistry(self, List.of(leader));
    GroupId added = new GroupId(77);
    for (int i = 1; i <= 300; i++) {
      ClusterNumber secret = i == added.value() ? new ClusterNumber(1, 2) : ClusterNumber.UNKNOWN;
      registry.update(new GroupId(i), new ClusterView(self, secret, 5, ClusterConfiguration.EMPTY));
    }

    assertThat(registry.commonWith(leader, null).group()).isEqualTo(added);
    List<GroupId> chosen = Stream.generate(() -> registry.anyCommonWith(leader).group())
        .limit(1000)
        .toList();
    assertThat(chosen).filteredOn(added::equals).hasSizeBetween(600, 999);
  }
}
