// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static java.util.Objects.requireNonNull;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** The way in which a server starts. */
public sealed interface StartMode {
  /** First start of one of the voters of a new cluster. The storage must be empty. */
  record Bootstrap(ClusterConfiguration configuration) implements StartMode {}

  /**
   * First start of a server that will be added to a cluster. The storage must be empty. A leader
   * will send the log.
   */
  record Join() implements StartMode {}

  /**
   * Any start of a server that finds its cluster by itself. If the storage is empty, the server
   * forms a cluster with these seeds, or waits for the leader of an existing one.
   */
  record Seeds(ClusterConfiguration seeds) implements StartMode {
    /** Creates this way of starting from the addresses of the seeds. */
    public static Seeds of(Map<NodeId, String> addresses) {
      if (requireNonNull(addresses, "addresses").isEmpty()) {
        throw new IllegalArgumentException("there must be at least one seed");
      }
      return new Seeds(ClusterConfiguration.ofVoters(addresses));
    }

    /** Returns the address of each seed that has one. */
    public Map<NodeId, String> addresses() {
      Map<NodeId, String> addresses = new TreeMap<>();
      seeds.details().forEach((node, member) -> addresses.put(node, member.address()));
      return addresses;
    }
  }

  /** Any later start, with the data in the storage. */
  record Restart() implements StartMode {}
}
