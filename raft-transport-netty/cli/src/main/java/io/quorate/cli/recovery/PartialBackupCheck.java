// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.ServerReport;
import io.quorate.backup.BackupReader;
import io.quorate.backup.output.BackupSet;
import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.transport.netty.overview.Overview;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares the files of an incomplete backup with the running servers. Two clusters can have the
 * same name, and a backup lacks the secret number of its cluster. But the ids of the members' disks
 * are random too, and a restore draws new ones.
 */
final class PartialBackupCheck {
  /**
   * The source of each set that comes from running servers. The manifest stores this text, and
   * {@link BackupSet#begin} refuses to continue a set with another source.
   */
  static final String ONLINE = "running servers";

  private PartialBackupCheck() {}

  /**
   * Refuses to continue a set if one of its groups runs on other disks, or if none can be compared.
   * It changes nothing, and leaves all other refusals to {@link BackupSet#begin}.
   */
  static void requireSameCluster(Path directory, String cluster, Overview overview)
      throws IOException {
    if (!BackupSet.isAt(directory)) {
      return;
    }
    BackupSet set = BackupSet.read(directory);
    if (set.isComplete() || !set.cluster().equals(cluster) || !set.source().equals(ONLINE)) {
      return;
    }
    List<GroupId> foreign = new ArrayList<>();
    List<GroupId> unknown = new ArrayList<>();
    boolean hasMatch = false;
    for (GroupId group : set.groups()) {
      ClusterConfiguration kept = membersIn(set.fileOf(group));
      if (kept == null) {
        continue;
      }
      List<ServerReport> reports = overview.groups().get(group);
      ClusterConfiguration running =
          reports == null ? null : ClusterStatus.best(reports).configuration();
      if (running == null || !knowsDisk(running) || !knowsDisk(kept)) {
        unknown.add(group);
      } else if (shareDisk(kept, running)) {
        hasMatch = true;
      } else {
        foreign.add(group);
      }
    }
    if (!foreign.isEmpty()) {
      throw new IOException(directory + " has a backup of " + GroupFormat.describe(foreign)
          + " from another cluster of this name, or all members have got new disks since."
          + " Check --server, or choose a new directory");
    }
    if (!hasMatch && !unknown.isEmpty()) {
      throw new IOException(directory + " has a backup of " + GroupFormat.describe(unknown)
          + " that cannot be compared with a running group, so its cluster is unknown."
          + " Name and start the servers of the earlier run, or choose a new directory");
    }
  }

  /** Returns null for a file that is missing or damaged, which the command reports later. */
  private static @Nullable ClusterConfiguration membersIn(Path file) {
    try (BackupReader reader = BackupReader.open(file)) {
      return reader.backup().snapshot().metadata().configuration();
    } catch (IOException e) {
      return null;
    }
  }

  private static boolean knowsDisk(ClusterConfiguration members) {
    return members.members().stream().map(members::member).anyMatch(Member::isDiskKnown);
  }

  private static boolean shareDisk(ClusterConfiguration kept, ClusterConfiguration running) {
    return kept.members().stream()
        .anyMatch(id -> kept.member(id).isDiskKnown()
            && kept.member(id).diskId() == running.member(id).diskId());
  }
}
