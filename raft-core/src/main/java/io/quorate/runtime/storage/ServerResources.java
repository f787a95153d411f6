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
 * @param isOwnStore false for a store of the application, which may rely on seeing each copy
 */
public record ServerResources(
    Transport transport,
    LogStorage storage,
    @Nullable SnapshotStore snapshots,
    boolean isOwnStore) {
  public ServerResources(Transport transport, LogStorage storage, @Nullable SnapshotStore own) {
    this(transport, storage, own, true);
  }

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
