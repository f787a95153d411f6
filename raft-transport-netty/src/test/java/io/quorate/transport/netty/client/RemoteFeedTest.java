// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static io.quorate.transport.netty.client.CounterCluster.TIMES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.CompactedException;
import io.quorate.HistoryReplacedException;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.proxy.TcpProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A remote reader of the change feed, whose servers have compacted their logs differently. */
class RemoteFeedTest {
  private final CounterCluster cluster = new CounterCluster();
  private final ProxiedClient reader;

  RemoteFeedTest() throws IOException {
    cluster.config = Steady.CONFIG.toBuilder()
        .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
        .build();
    cluster.start();
    reader = new ProxiedClient(cluster);
  }

  @AfterEach
  void close() {
    reader.close();
    cluster.close();
  }

  @Test
  void theReaderFindsTheOnlyServerWithItsCommands() {
    proposeAndCompact(0);
    proposeAndCompact(1);
    Steady.awaitSettled(reader.nodes);
    assertThat(reader.client.changes(1).join().entries()).hasSize(2);

    reader.proxies.get(1).close();
    assertThat(reader.client.changes(1).join().entries()).hasSize(2);
    try (var ofOneAddress = cluster.client(cluster.leader().id())) {
      assertThat(ofOneAddress.changes(1).join().entries()).hasSize(2);
    }
  }

  @Test
  void theExceptionNamesTheBeginningOfTheLongestFeed() {
    long first = proposeAndCompact(1);
    proposeAndCompact(2);
    proposeAndCompact(0);
    Steady.awaitSettled(reader.nodes);

    assertThatThrownBy(reader.client.changes(1)::join)
        .cause()
        .isInstanceOfSatisfying(
            CompactedException.class, e -> assertThat(e.firstIndex()).isEqualTo(first));
    assertThat(reader.client.changes(first).join().entries()).hasSize(2);
  }

  @Test
  void aClientHasTheCursorsOfItsServersAndPassesThemOn() {
    var client = reader.client;
    Applied<Long> write = client.propose(1L).join();
    assertThat(write.cursor())
        .isEqualTo(cluster.leader().changes(Changes.START).join().cursor())
        .isEqualTo(client.changes(Changes.START).join().cursor())
        .isEqualTo(
            client.queryIndexed(TIMES, 1L, ReadConsistency.after(write)).join().cursor());
    client.propose(2L).join();
    assertThat(client.changes(write.cursor()).join().entries()).hasSize(1);

    String foreign = new Applied<>(0, write.index(), write.term(), "a".repeat(32) + "/0").cursor();
    for (var request : List.of(
        client.changes(foreign),
        client.query(TIMES, 1L, ReadConsistency.after(foreign)),
        client.changes(100),
        client.query(TIMES, 1L, ReadConsistency.atLeast(100)))) {
      assertThatThrownBy(request::join).hasCauseInstanceOf(HistoryReplacedException.class);
    }
  }

  @Test
  @Tag("slow")
  void neitherASilentNorALaggingServerHidesTheException() {
    reader.proxies.get(1).set(TcpProxy.State.HELD);
    var lagging = cluster.storages.get(reader.nodes.get(2).id());
    lagging.delayWrites(Await.LIMIT.toMillis());
    try {
      long removed = proposeAndCompact(1) - 1;
      proposeAndCompact(0);
      assertThatThrownBy(reader.client.changes(removed, Duration.ofSeconds(3))::join)
          .hasCauseInstanceOf(CompactedException.class);
    } finally {
      lagging.delayWrites(0);
    }
  }

  /** Returns the index at which the feed of this server begins afterwards. */
  private long proposeAndCompact(int server) {
    long index = cluster.leader().propose(1L).join().index();
    var node = reader.nodes.get(server);
    Await.until(node, () -> node.status().lastApplied() >= index);
    node.snapshot().join();
    Await.until(node, () -> node.status().firstIndex() > index);
    return node.status().firstIndex();
  }
}
