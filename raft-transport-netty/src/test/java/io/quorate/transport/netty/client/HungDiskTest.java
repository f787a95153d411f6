// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.fixtures.Steady;
import io.quorate.model.Finding;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A former leader that knows its successor, but is mute because it cannot write the new term. */
@Tag("slow")
@Timeout(120)
class HungDiskTest {
  private final CounterCluster cluster = new CounterCluster();

  @AfterEach
  void close() {
    cluster.storages.values().forEach(storage -> storage.delayWrites(0));
    cluster.close();
  }

  @Test
  @DisplayName("the server is not ready until its disk works, and a client moves its open command")
  void formerLeader() throws IOException {
    cluster.config = Steady.CONFIG.toBuilder()
        .electionTimeout(Duration.ofSeconds(4))
        .heartbeatInterval(Steady.CONFIG.heartbeatInterval())
        .requestTimeout(Duration.ofSeconds(10))
        .build();
    cluster.start();
    RaftNode<Long, Long> sick = cluster.leader();
    FaultyStorage disk = requireNonNull(cluster.storages.get(sick.id()));
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(requireNonNull(cluster.addresses.get(sick.id())).toString())
        .timeout(Duration.ofHours(1))
        .build()) {
      client.propose(1L).join();
      disk.delayWrites(Long.MAX_VALUE);
      requireNonNull(cluster.nodes.get(sick.transferLeadership().join()))
          .propose(1L)
          .join();

      CompletableFuture<?> command = client.propose(1L);
      Await.until(sick, () -> command.isDone() && !sick.health().ready());
      assertThat(command).isCompleted();
      assertThat(sick.health().findings()).extracting(Finding::kind).contains("not-serving");
    }
    disk.delayWrites(0);
    Await.until(sick, () -> sick.health().ready());
  }
}
