// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A client that reaches each server of a cluster through a proxy, the leader's first. */
final class ProxiedClient implements AutoCloseable {
  final List<RaftNode<Long, Long>> nodes;
  final List<TcpProxy> proxies = new ArrayList<>();
  final RaftClient<Long, Long> client;

  ProxiedClient(CounterCluster cluster) throws IOException {
    NodeId leader = cluster.leader().id();
    nodes = cluster.nodes.values().stream()
        .sorted(Comparator.comparing(node -> !node.id().equals(leader)))
        .toList();
    for (var node : nodes) {
      proxies.add(TcpProxy.to(cluster.addresses.get(node.id()).port()).mayStayIdle());
    }
    client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(proxies.stream().map(TcpProxy::address).toList())
        .onlyGivenServers(true)
        .timeout(Await.LIMIT)
        .build();
  }

  @Override
  public void close() {
    client.close();
    proxies.forEach(TcpProxy::close);
  }
}
