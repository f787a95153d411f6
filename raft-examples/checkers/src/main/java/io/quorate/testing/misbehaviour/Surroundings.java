// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.model.Internal;
import io.quorate.model.NodeId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import java.io.IOException;

/**
 * The network and the disks of the servers {@code n1}, {@code n2} and {@code n3}. Each check uses
 * new surroundings. A server that restarts calls these methods again, and must find its data.
 *
 * @hidden
 */
@Internal
public interface Surroundings extends AutoCloseable {
  /** Returns a new transport that knows the addresses of the other servers. */
  Transport transport(NodeId self) throws IOException;

  /** Opens the log of a server. */
  LogStorage log(NodeId self) throws IOException;

  /** Opens the snapshots of a server. */
  SnapshotStore snapshots(NodeId self) throws IOException;

  /** Releases the resources of the surroundings, except transports and storages. */
  @Override
  default void close() throws IOException {}
}
