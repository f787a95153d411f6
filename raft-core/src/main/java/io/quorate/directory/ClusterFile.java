// SPDX-License-Identifier: Apache-2.0
package io.quorate.directory;

import io.quorate.spi.StorageDirectory;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.text.UserInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code cluster-name} in a data directory. The {@link OwnerFile} cannot tell two clusters
 * apart, because their servers usually have the same ids.
 *
 * @param cluster name of the cluster that wants to use the directory, or an empty string
 */
public record ClusterFile(Path directory, String cluster) {
  private static final SafeLogger LOG = SafeLogger.of(ClusterFile.class);
  private static final String NAME = "cluster-name";
  private static final int MAX_BYTES = 4096;

  /** Refuses the directory of another cluster. Returns whether the directory needs the name. */
  public boolean check() throws IOException {
    Path file = directory.resolve(NAME);
    if (cluster.isEmpty() || !OwnerFile.exists(directory) || Files.notExists(file)) {
      return !cluster.isEmpty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      String stored = UserInput.strip(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8));
      if (!stored.equals(UserInput.strip(cluster))) {
        throw new IOException(directory + " contains the data of the cluster "
            + Printable.of(stored) + ", not of " + cluster + ". Correct the cluster or the path."
            + " Only to rename the cluster, delete " + file);
      }
      return false;
    }
  }

  /** Writes the name into the locked directory. A full disk must not prevent the start. */
  public void write() {
    try {
      StorageDirectory.write(directory, NAME, cluster + "\n");
    } catch (IOException e) {
      LOG.warn("the next start will try again to store the cluster's name: {}", e.getMessage());
    }
  }
}
