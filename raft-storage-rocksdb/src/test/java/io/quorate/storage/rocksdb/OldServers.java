// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The directories that preview 1 wrote; see {@code WriteServers.java} beside them. */
final class OldServers {
  /** Sum of the commands in each cluster. */
  static final long SUM = 123;

  private OldServers() {}

  static InputStream archive() {
    return requireNonNull(OldServers.class.getResourceAsStream("/formats/preview-1/servers.zip"));
  }

  /**
   * Unpacks a cluster or a server, and returns its directory.
   *
   * @param name directory in the archive, such as {@code killed} or {@code killed/n2}
   */
  static Path unpack(String name, Path target) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(archive())) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.isDirectory() && entry.getName().startsWith(name + "/")) {
          Path file = target.resolve(entry.getName().substring(name.length() + 1));
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
    return target;
  }
}
