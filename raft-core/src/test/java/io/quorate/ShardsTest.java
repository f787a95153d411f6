// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static io.quorate.ServersInMemory.leader;
import static io.quorate.ServersInMemory.propose;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nine servers with many shards. Each shard has three of the servers as members. */
@Timeout(60)
@Tag("slow")
class ShardsTest {
  private static final int SHARDS = 30;
  private static final List<NodeId> IDS =
      IntStream.rangeClosed(1, 9).mapToObj(i -> NodeId.of("s" + i)).toList();

  private final ServersInMemory servers;
  private final Map<Integer, List<RaftNode<Long, Long>>> shards = new TreeMap<>();

  ShardsTest() throws IOException {
    servers = ServersInMemory.withSteadyLeaders(IDS);
  }

  @AfterEach
  void close() {
    servers.close();
  }

  /** Returns three neighbours in the row of servers. The first and the last server are not. */
  private static List<NodeId> members(int shard) {
    int first = shard % (IDS.size() - 2);
    return IDS.subList(first, first + 3);
  }

  private List<RaftNode<Long, Long>> nodes(int shard) {
    return requireNonNull(shards.get(shard));
  }

  private void create(int shard) throws IOException {
    shards.put(shard, servers.sums(shard, members(shard)));
  }

  @Test
  @DisplayName("shards are created and deleted while others work")
  void createAndDelete() throws Exception {
    for (int shard = 0; shard < SHARDS; shard++) {
      create(shard);
    }
    for (int shard = 0; shard < SHARDS; shard++) {
      assertThat(propose(nodes(shard), 1L)).isEqualTo(1);
      if (shard % 2 == 0) {
        for (NodeId id : members(shard)) {
          servers.get(id).delete(shard);
        }
        shards.remove(shard);
        create(SHARDS + shard);
      }
    }
    for (List<RaftNode<Long, Long>> shard : shards.values()) {
      propose(shard, 1L);
    }
    List<Long> stored = new ArrayList<>();
    IDS.forEach(id -> stored.addAll(servers.get(id).groups()));
    assertThat(stored).hasSize(3 * SHARDS).allMatch(shard -> shards.containsKey(shard.intValue()));
  }

  @Test
  @DisplayName(
      "one call spreads the leaders over all servers, also over those without a common shard")
  void spreadLeaders() throws Exception {
    for (int shard = 0; shard < SHARDS; shard++) {
      create(shard);
    }
    for (int shard = 0; shard < SHARDS; shard++) {
      assertThat(leader(nodes(shard)).id()).isEqualTo(members(shard).get(0));
    }

    servers.get(IDS.get(0)).spreadLeaders();
    servers.await(() -> IDS.stream()
        .allMatch(id -> shards.values().stream()
            .flatMap(List::stream)
            .anyMatch(node -> node.id().equals(id) && leads(node))));
  }

  private static boolean leads(RaftNode<?, ?> node) {
    return node.status().role() == RaftRole.LEADER;
  }
}
