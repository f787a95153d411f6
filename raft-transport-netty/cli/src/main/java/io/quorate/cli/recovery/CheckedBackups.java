// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupSet;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.ProgressBar;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * The result of reading all backups of a directory.
 *
 * @param intact description of each backup whose checksum is correct
 * @param groupResults has the intact groups as done, and the others as failed
 */
public record CheckedBackups(
    BackupSet set, SortedMap<GroupId, Backup> intact, GroupResults groupResults) {
  public static CheckedBackups of(Path directory, IntFunction<ProgressBar> bar) throws IOException {
    BackupSet set = BackupSet.read(directory);
    CheckedBackups checked = new CheckedBackups(set, new TreeMap<>(), new GroupResults());
    try (ProgressBar progress = bar.apply(set.groups().size())) {
      for (GroupId group : set.groups()) {
        try {
          checked.intact.put(group, set.verify(group));
          checked.groupResults.onDone(group);
        } catch (IOException e) {
          checked.groupResults.onFailed(group, Output.reasonOf(e));
        }
        progress.step();
      }
    }
    if (!set.isComplete()) {
      checked.groupResults.onGap(directory + " is incomplete, so it may not even list all groups.");
    }
    return checked;
  }

  long bytes() {
    return intact.values().stream()
        .mapToLong(backup -> backup.snapshot().size())
        .sum();
  }

  /**
   * Returns a text that differs for other backups. An unfinished restore stores it, and continues
   * only with the same text.
   */
  public String identity() {
    long hash = 0;
    for (Backup backup : intact.values()) {
      hash = 1_000_003 * hash + backup.toBytes().hashCode();
    }
    return intact.size() + " groups " + Long.toHexString(hash);
  }
}
