// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.RaftConfig;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.util.List;

/** One server and one remote process, for tests that must hold in both places. */
final class Site implements AutoCloseable {
  /** Where the structures under test run. */
  enum Place {
    EMBEDDED,
    REMOTE
  }

  final Structures server;
  final Structures subject;

  /** The structures in the other place. */
  final Structures other;

  private final Structures remote;

  Site(Place place) throws IOException {
    this(place, Steady.ALONE);
  }

  Site(Place place, RaftConfig config) throws IOException {
    NodeId id = NodeId.of("n1");
    NettyTransport transport =
        NettyTransport.builder("test", id).listen("127.0.0.1:0").build();
    server = Structures.builder()
        .lease(Await.LIMIT)
        .clients()
        .start(node -> node.transport(transport)
            .storage(MemoryLogStorage.create())
            .snapshots(MemorySnapshotStore.create())
            .config(config)
            .bootstrap(List.of(id)));
    String address = "127.0.0.1:" + transport.localAddress().getPort();
    remote = RemoteStructures.connect(
        "test", Await.LIMIT, client -> client.servers(address).timeout(Await.LIMIT));
    subject = place == Place.EMBEDDED ? server : remote;
    other = place == Place.EMBEDDED ? remote : server;
  }

  @Override
  public void close() {
    remote.close();
    server.close();
  }
}
