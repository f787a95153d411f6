// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.Recovery;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupSet;
import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.ProgressBar;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.directory.OfflineRepair;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.BackupRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code restore}. */
@Command(
    name = "restore",
    description = {
      "Restores a backup into the first server of a new cluster.",
      "Run this only on the first of the seeds by name. The others start with empty directories,"
          + " and receive the state from it."
    })
public final class RestoreCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE",
      description = "File or directory that \"quorate backup\" has written.")
  private Path file;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "Empty data directory of this server.")
  private Path data;

  @Option(names = "--self", required = true, paramLabel = "ID", description = "Id of this server.")
  private NodeId self;

  @Option(
      names = "--seeds",
      required = true,
      split = ",",
      parameterConsumer = ArgumentConverters.Seeds.class,
      paramLabel = "ID=HOST:PORT",
      description = "Servers of the new cluster, as the application passes them to seeds().")
  private Map<NodeId, String> seeds;

  @Option(
      names = "--partial",
      description =
          "Restore an incomplete or damaged directory. Groups without a backup begin empty.")
  private boolean isPartial;

  @Mixin
  private final HighestTokenOption highestToken = new HighestTokenOption();

  @Mixin
  private final Output output = new Output();

  @Override
  public Integer call() throws IOException {
    try {
      BackupRestore.requireFirst(self, seeds);
    } catch (IllegalArgumentException e) {
      throw new UsageException(Output.reasonOf(e));
    }
    return Files.isDirectory(file) ? restoreAll() : restoreOne();
  }

  private int restoreOne() throws IOException {
    // A restore of a damaged file would leave an empty log, from which the server could start.
    var _ = BackupSet.verify(file);
    Backup backup = Recovery.restore(file, data, self, seeds);
    highestToken.applyTo(data, backup.group());
    BackupCommand.warnIfMarked(file, backup, output);
    Path parent = file.toAbsolutePath().getParent();
    if (!backup.group().equals(GroupId.FIRST) || (parent != null && BackupSet.isAt(parent))) {
      output.warn(
          "this file has only group " + backup.group().value() + ". Every group that you do"
              + " not restore begins empty. A directory from \"quorate backup --all-groups\" restores all.");
    }
    output.print(BackupCommand.describe(backup), data + " contains " + backup + ". " + nextSteps());
    return 0;
  }

  private int restoreAll() throws IOException {
    CheckedBackups checked = CheckedBackups.of(file, total -> output.progress("Verifying", total));
    Set<GroupId> groups = checked.intact().keySet();
    Set<GroupId> missing = new TreeSet<>(checked.set().groups());
    missing.removeIf(groups::contains);
    if (!checked.groupResults().isSuccess() && (!isPartial || groups.isEmpty())) {
      return checked
          .groupResults()
          .refuse(
              output,
              "Nothing was restored. With --partial, the groups without a backup begin empty.");
    }
    GroupResults groupResults = new GroupResults();
    try (OfflineRepair repair =
            OfflineRepair.beginRestore(data, self, seeds, groups, checked.identity());
        ProgressBar progress = output.progress("Restoring", groups.size())) {
      for (GroupId group : groups) {
        if (repair.restore(group, checked.set().fileOf(group), seeds)) {
          groupResults.onDone(group);
        } else {
          groupResults.onUnchanged(group);
        }
        highestToken.applyTo(repair.log(), group);
        progress.step();
      }
      repair.endRestore();
    }
    if (!missing.isEmpty()) {
      output.warn(
          "without a backup, and so empty after the start: " + GroupFormat.describe(missing) + ".");
    }
    if (!checked.set().isComplete()) {
      output.warn(file + " is incomplete. Groups that it does not list begin empty.");
    }
    List<Long> unconfirmed = BackupCommand.warnOfUnconfirmed(checked.set(), output);
    return groupResults.print(
        output,
        Map.of(
            "missing",
            GroupFormat.numbers(missing),
            "unconfirmed",
            unconfirmed,
            "complete",
            checked.groupResults().isSuccess()),
        "Restored",
        "Restored earlier",
        nextSteps());
  }

  private String nextSteps() {
    TreeSet<NodeId> others = new TreeSet<>(seeds.keySet());
    others.remove(self);
    return "Start " + self
        + (others.isEmpty()
            ? ""
            : ", and also " + others
                + " with empty data directories and databases. Until \"quorate status\""
                + " shows no problems, only " + self
                + " has the data, so keep the backup and do not stop " + self);
  }
}
