// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** A server in this JVM that has a replica of each group. */
public final class GroupServer extends ListeningServer {
  private final RaftServer server;
  private final List<RaftNode<Bytes, Long>> nodes;

  /**
   * Starts a server.
   *
   * @param groups number of groups
   * @param isFirst whether the groups are new, and not stored in the directory
   */
  public GroupServer(int groups, NodeId id, Path directory, boolean isFirst) throws IOException {
    super(id, null);
    server = RaftServer.builder()
        .transport(transport)
        .storage(StorageKind.FILES.open(directory))
        .start();
    // Nodes that start at the same time share their syncs.
    nodes = IntStream.range(0, groups)
        .parallel()
        .mapToObj(group -> startNode(group, isFirst))
        .toList();
  }

  private RaftNode<Bytes, Long> startNode(int group, boolean isFirst) {
    RaftNode.Builder<Bytes, Long> node = server.node(group, entry -> entry.index(), Codec.bytes());
    try {
      return (isFirst ? node.bootstrap(ClusterSettings.DEFAULT.ids()) : node.restart()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public RaftNode<Bytes, Long> node(int group) {
    return nodes.get(group);
  }

  public boolean leads(int group) {
    return node(group).status().role() == RaftRole.LEADER;
  }

  /** Returns whether this server leads at least one group. */
  @Override
  public boolean isLeader() {
    return IntStream.range(0, nodes.size()).anyMatch(this::leads);
  }

  /** Returns the number of entries that this server has applied in all groups. */
  @Override
  public long lastApplied() {
    return nodes.stream().mapToLong(node -> node.status().lastApplied()).sum();
  }

  public long syncs() {
    return server.metrics().syncs().total().count();
  }

  public void spreadLeaders() {
    server.spreadLeaders();
  }

  /** Cuts all connections. For the other servers, this looks like the end of the process. */
  public void disconnect() {
    transport.close();
  }

  @Override
  public void close() {
    server.close();
  }
}
