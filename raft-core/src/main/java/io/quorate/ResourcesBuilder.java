// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.directory.ClusterFile;
import io.quorate.directory.DirectoryCheck;
import io.quorate.directory.ServerDirectory;
import io.quorate.model.NodeId;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import io.quorate.text.Release;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The network and the disk that an application has chosen for a server. */
final class ResourcesBuilder {
  private static final SafeLogger LOG = SafeLogger.of(RaftServer.class);

  @Nullable
  Transport transport;

  @Nullable
  Path dataDirectory;

  @Nullable
  LogStorage storage;

  @Nullable
  SnapshotStore snapshots;

  /** Returns whether the application has chosen nothing. */
  boolean isEmpty() {
    return transport == null && dataDirectory == null && storage == null && snapshots == null;
  }

  /** Returns whether the choice is complete and has no contradictions. */
  boolean isComplete() {
    return transport != null && (storage == null) != (dataDirectory == null);
  }

  /** Opens the data directory, if there is one. Closes everything if that fails. */
  ServerResources open() throws IOException {
    Transport chosen = transport;
    if (chosen == null || !isComplete()) {
      close();
      throw new IllegalStateException("call transport, and either dataDirectory or storage");
    }
    Release.logOnce();
    boolean isOwnStore = snapshots == null;
    try {
      chosen.checkSettings();
      if (dataDirectory != null) {
        openData(dataDirectory, chosen.self(), chosen.clusterName());
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    LogStorage log = storage;
    if (log == null) {
      throw new IllegalStateException("there is no log");
    }
    return new ServerResources(chosen, log, snapshots, isOwnStore);
  }

  private void openData(Path directory, NodeId self, String cluster) throws IOException {
    LOG.info("{}: the data directory is {}", self, directory.toAbsolutePath());
    DirectoryCheck check = new DirectoryCheck(directory);
    check.beforeStart(self);
    if (snapshots == null) {
      check.requireSnapshots();
    }
    ClusterFile name = new ClusterFile(directory, cluster);
    boolean needsName = name.check();
    storage = ServerDirectory.openLog(directory, self);
    if (needsName) {
      name.write();
    }
    if (snapshots == null) {
      snapshots = FileSnapshotStore.open(ServerDirectory.snapshots(directory));
    }
  }

  void close() throws IOException {
    if (transport != null) {
      transport.close();
    }
    if (storage != null) {
      storage.close();
    }
    if (snapshots != null) {
      snapshots.close();
    }
  }
}
