// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import io.quorate.fixtures.Frozen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The files with the formats of each release. {@link FormatsWriter} writes them:
 *
 * <pre>
 *   servers.zip   data directories of a {@link StoredCluster}
 *   requests.txt  requests of a client to this cluster, each with its response
 *   frames.txt    frames of every type; see {@link SampleFrame}
 *   fields.txt    fields of all headers, with their numbers and types
 * </pre>
 *
 * <p>Only the last release keeps the last two. The writers in raft-storage-rocksdb add the other
 * archives.
 */
final class StoredFormats {
  private StoredFormats() {}

  static Frozen file(String name) {
    return new Frozen("raft-transport-netty", name);
  }

  /** Returns the directories of all releases. */
  static List<Path> releases() throws IOException {
    return file("servers.zip").files().stream().map(Path::getParent).toList();
  }
}
