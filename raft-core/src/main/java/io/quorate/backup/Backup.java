// SPDX-License-Identifier: Apache-2.0
package io.quorate.backup;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import io.quorate.spi.disk.SnapshotFormat;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;

/**
 * The description of a backup. The file of a backup contains it as a header, and then the content
 * of the snapshot.
 *
 * @param group group whose state the backup contains
 * @param snapshot snapshot that the backup contains. Its configuration lacks the number of the
 *     cluster, which is a secret.
 */
public record Backup(GroupId group, StoredSnapshot snapshot) {
  private static final SnapshotFormat FORMAT = new SnapshotFormat("QRTBACKP", 1, "a backup");

  /** Returns the description of a backup with this snapshot. */
  public static Backup of(GroupId group, StoredSnapshot snapshot) {
    SnapshotMetadata known = snapshot.metadata();
    SnapshotMetadata metadata = new SnapshotMetadata(
        known.lastIncluded(),
        known.configuration().withCluster(ClusterNumber.UNKNOWN),
        known.configurationIndex(),
        known.leftOut(),
        known.time());
    return new Backup(group, new StoredSnapshot(metadata, snapshot.size(), snapshot.checksum()));
  }

  /** Returns the last entry whose effect the backup contains. */
  public EntryId last() {
    return snapshot.metadata().lastIncluded();
  }

  /** Returns the time of the last entry. */
  public Instant time() {
    return Instant.ofEpochMilli(snapshot.metadata().time());
  }

  /** Returns the header of the file. */
  public Bytes toBytes() {
    return FORMAT.encode(group, snapshot);
  }

  /**
   * Reads the header of a backup, and leaves the stream at the beginning of the content.
   *
   * @throws IOException if the stream does not begin with the header of a backup; the message says
   *     why
   */
  public static Backup read(InputStream in) throws IOException {
    return FORMAT.read(in, Backup::new);
  }

  @Override
  public String toString() {
    return "the state of " + group + " at " + last() + " (" + time() + ", " + snapshot.size()
        + " bytes)";
  }
}
