// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.model.NodeId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The network and the disk of a server. All groups of the server share them.
 *
 * @param snapshots store for snapshots, or null if the server takes none
 */
public record ServerResources(
    Transport transport, LogStorage storage, @Nullable SnapshotStore snapshots) {
  /** Returns the id of the server. */
  public NodeId self() {
    return transport.self();
  }

  /** Closes the log and the snapshots, even if one of them fails. */
  void closeStorage() throws IOException {
    try {
      storage.close();
    } finally {
      if (snapshots != null) {
        snapshots.close();
      }
    }
  }
}
