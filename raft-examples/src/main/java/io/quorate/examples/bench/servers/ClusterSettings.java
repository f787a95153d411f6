// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.Tls;
import java.io.Serializable;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the cluster that is measured.
 *
 * @param nodes number of servers
 * @param processes whether each server runs in its own JVM
 * @param storage storage of the logs
 * @param leases whether the leader has leases for its reads
 * @param tls certificate for all servers, or null for connections without TLS; processes need null
 */
public record ClusterSettings(
    int nodes,
    boolean processes,
    StorageKind storage,
    boolean leases,
    @Nullable Tls tls) implements Serializable {
  /** Three servers in one JVM that keep their logs in files. */
  public static final ClusterSettings DEFAULT =
      new ClusterSettings(3, false, StorageKind.FILES, false, null);

  /** Returns the ids of the servers: n1, n2 and so on. */
  public List<NodeId> ids() {
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(number -> NodeId.of("n" + number))
        .toList();
  }
}
