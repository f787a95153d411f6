// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.model.NodeId;

/** One server of a {@link BenchCluster}. */
interface BenchServer extends AutoCloseable {
  NodeId id();

  int port();

  /** Sets the {@linkplain BenchCluster#addresses addresses} of all servers. */
  void connect(String addresses);

  boolean isLeader();

  /** Returns the index of the last entry that this server has applied. */
  long lastApplied();

  @Override
  void close();
}
