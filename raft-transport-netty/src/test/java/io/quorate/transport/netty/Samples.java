// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.RaftStatus.Follower;
import io.quorate.ServerReport;
import io.quorate.backup.Backup;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDifference;
import io.quorate.spi.StoredSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.zip.CRC32C;

/** Values that servers send to clients. */
final class Samples {
  /** The content of the snapshot in {@link #backup}. */
  static final Bytes CONTENT = Bytes.utf8("state");

  private static final NodeId C = NodeId.of("c");

  private Samples() {}

  /** Returns the report of a server that uses all parts of a status. */
  static ServerReport report(NodeId self) {
    RaftStatus status = new RaftStatus(
        self,
        RaftRole.LEADER,
        1,
        self,
        1,
        5,
        5,
        5,
        ClusterConfiguration.EMPTY,
        0,
        0,
        false,
        false,
        false,
        0,
        List.of(new Follower(C, "probe", 4, true, true, new StateDifference(2, 3), Duration.ZERO)),
        "reason");
    Finding finding = new Finding("kind", C, "A problem.", "An advice.");
    return new ServerReport(status, new Health(true, true, "", List.of(finding)));
  }

  static Backup backup() {
    CRC32C crc = new CRC32C();
    CONTENT.update(crc);
    SnapshotMetadata metadata =
        new SnapshotMetadata(new EntryId(5, 1), ClusterConfiguration.EMPTY, 0);
    return Backup.of(
        GroupId.FIRST, new StoredSnapshot(metadata, CONTENT.size(), (int) crc.getValue()));
  }
}
