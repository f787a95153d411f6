// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupSet;
import io.quorate.cli.console.Output;
import io.quorate.model.ClusterConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code backup verify}. */
@Command(
    name = "verify",
    description = "Verifies the checksums of a backup, and describes it. Needs no server.")
final class BackupVerifyCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "FILE",
      description = "File or directory that \"quorate backup\" has written.")
  private Path file;

  @Mixin
  private final Output output = new Output();

  @Override
  public Integer call() throws IOException {
    if (!Files.isDirectory(file)) {
      Backup backup = BackupSet.verify(file);
      BackupCommand.warnIfMarked(file, backup, output);
      ClusterConfiguration members = backup.snapshot().metadata().configuration();
      Map<String, Object> map = BackupCommand.describe(backup);
      map.put("members", members.members());
      map.put("version", members.version());
      output.print(
          map,
          file + " is intact, and contains " + backup + ". The members were " + members.members()
              + ", and the commands had version " + members.version() + ".");
      return 0;
    }
    CheckedBackups checked = CheckedBackups.of(file, total -> output.progress("Verifying", total));
    Map<String, Object> map = new LinkedHashMap<>();
    String cluster = checked.set().cluster();
    map.put("cluster", cluster);
    map.put("unconfirmed", BackupCommand.warnOfUnconfirmed(checked.set(), output));
    map.put(
        "backups",
        checked.intact().values().stream().map(BackupCommand::describe).toList());
    String latest = checked.intact().values().stream()
        .map(Backup::time)
        .max(Comparator.naturalOrder())
        .map(time -> ", the latest entry from " + time)
        .orElse("");
    return checked
        .groupResults()
        .print(
            output,
            map,
            "Intact",
            "",
            file + " contains " + checked.intact().size() + " of the "
                + checked.set().groups().size() + " groups"
                + (cluster.isEmpty() ? "" : " of " + cluster) + " ("
                + checked.bytes() + " bytes" + latest + ").");
  }
}
