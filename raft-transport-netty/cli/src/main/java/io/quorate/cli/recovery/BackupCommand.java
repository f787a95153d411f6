// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.ServerReport;
import io.quorate.StoppedServer;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupSet;
import io.quorate.backup.output.BackupWriter;
import io.quorate.cli.cluster.AllGroupsOptions;
import io.quorate.cli.cluster.ClusterCommand;
import io.quorate.cli.cluster.GroupRunner;
import io.quorate.cli.cluster.OnlyGroup;
import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.directory.DirectoryCommand;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The command {@code backup}. */
@Command(
    name = "backup",
    description = {
      "Writes the state of a cluster to a file, or that of all groups to a directory.",
      "A quorum confirms that it has all acknowledged writes, except with --without-quorum and --data."
    },
    subcommands = BackupVerifyCommand.class)
public final class BackupCommand extends ClusterCommand {
  static final String NO_QUORUM =
      " the state of one server without a quorum, so acknowledged writes may be missing.";

  /** Optional only for the parser, which would demand it before the subcommand too. */
  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      parameterConsumer = ArgumentConverters.NewFile.class,
      description = "New file for the backup, or new directory for all groups.")
  private @Nullable Path file;

  @Option(
      names = "--from",
      paramLabel = "SERVER",
      description = "Id of the server that takes the snapshot. Default: a follower that is not"
          + " marked as diverged, and another server if that one fails.")
  private @Nullable NodeId server;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Data directory of a stopped server, whose newest snapshot becomes the backup."
          + " The command then connects to no server.")
  private @Nullable Path data;

  @Option(
      names = "--require-quorum",
      description = "Fail if no quorum confirms the backup. This is the default.")
  private boolean requiresQuorum;

  @Option(
      names = "--without-quorum",
      description = "If there is no quorum, take the state of one server, which may lack writes.")
  private boolean allowsNoQuorum;

  @Mixin
  private final AllGroupsOptions allGroups = new AllGroupsOptions();

  /** Whether a quorum confirms the backup of a single group. */
  private boolean isConfirmed = true;

  @Override
  public Integer call() throws Exception {
    Path target = file();
    if (requiresQuorum && allowsNoQuorum) {
      throw new ParameterException(
          spec.commandLine(), "--require-quorum and --without-quorum exclude each other");
    }
    if (data == null) {
      return super.call();
    }
    if (server != null || requiresQuorum) {
      throw new ParameterException(
          spec.commandLine(), "--data excludes --from and --require-quorum");
    }
    try (StoppedServer stopped = StoppedServer.openUntilDamage(data)) {
      return copy(stopped, target);
    }
  }

  private Path file() {
    if (file == null) {
      throw new ParameterException(spec.commandLine(), "Missing required parameter: 'FILE'");
    }
    return file;
  }

  @Override
  protected OnlyGroup onlyGroup() {
    return OnlyGroup.IF_ALL_ANSWER;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws IOException, InterruptedException {
    OnlineBackup online =
        new OnlineBackup(server, !allowsNoQuorum, "--without-quorum for a backup", timeout());
    Overview overview = allGroups.among(client);
    if (overview == null) {
      BackupWriter.requireNew(file());
      List<ServerReport> reports = reports(client);
      if (server != null) {
        requireServer(reports, server);
      }
      Backup backup;
      PartialBackupCleanup partialBackups = PartialBackupCleanup.deleteAtExit(file());
      try (partialBackups) {
        backup = online.download(client, reports, file(), () -> isConfirmed = false);
      }
      if (!isConfirmed) {
        output.warn("the backup has" + NO_QUORUM);
      }
      return print(backup);
    }
    if (server != null
        && !overview.addresses().containsKey(server)
        && !overview.silent().containsKey(server)) {
      throw new UsageException(
          server + " is none of the servers " + overview.addresses().keySet());
    }
    GroupResults groupResults = new GroupResults();
    groupResults.addServers(overview, MissingGroupReasons.of(overview));
    BackupSet set = BackupSet.begin(file(), cluster(), "running servers", overview.known());
    groupResults.addStored(overview);
    writeAll(set, overview.groups().keySet(), groupResults, group -> {
      ToolClient.of(client).identities().requireVerified(group);
      try (RaftClient<Bytes, Bytes> ofGroup = ToolClient.forGroup(client, group, overview)) {
        List<ServerReport> reports = Objects.requireNonNull(overview.groups().get(group));

        var _ =
            online.download(ofGroup, reports, set.fileOf(group), () -> set.markUnconfirmed(group));
      }
    });
    return print(set, groupResults, "Repeat the command with a new directory.");
  }

  /** Returns the groups of a set whose backups no quorum has confirmed. */
  static List<Long> warnOfUnconfirmed(BackupSet set, Output output) {
    List<GroupId> unconfirmed = set.groups().stream().filter(set::isUnconfirmed).toList();
    if (!unconfirmed.isEmpty()) {
      output.warn("for " + GroupFormat.describe(unconfirmed) + ", the backup has" + NO_QUORUM);
    }
    return GroupFormat.numbers(unconfirmed);
  }

  /** Warns if one file of a set has a backup that no quorum has confirmed. */
  static void warnIfMarked(Path file, Backup backup, Output output) {
    if (BackupSet.isMarked(file, backup.group())) {
      output.warn("the backup has" + NO_QUORUM);
    }
  }

  /** Copies the snapshots of a stopped server. */
  private int copy(StoppedServer stopped, Path target) throws IOException, InterruptedException {
    Set<GroupId> groups = stopped.log().groups();
    String warning = "the backup has only the newest intact snapshot of " + stopped.id();
    String advice =
        " For its whole state, start " + stopped.id() + " and replace --data by --without-quorum.";
    String damage = damageOf(stopped);
    if (damage != null && !groups.isEmpty() && !allGroups.isAsked()) {
      checkOthers(Set.of()); // The damage may hide groups.
    }
    if (groups.isEmpty() || !allGroups.appliesTo(groups)) {
      if (!groups.contains(group())) {
        stopped.requireWholeLog();
      }
      long last = DirectoryCommand.log(stopped, group()).lastIndex();
      Backup backup;
      PartialBackupCleanup partialBackups = PartialBackupCleanup.deleteAtExit(target);
      try (partialBackups) {
        backup = stopped.backup(group(), target);
      }
      isConfirmed = false;
      String lacking = damage == null
          ? String.valueOf(Math.max(0, last - backup.last().index()))
          : "an unknown number of";
      output.warn(warning + ". It lacks " + lacking
          + " later entries of this log, and what only other servers have."
          + (damage == null ? advice : " The number is unknown because " + damage));
      return print(backup);
    }
    GroupResults groupResults = new GroupResults();
    if (damage != null) {
      groupResults.onGap("Groups may be missing, because " + damage);
    }
    BackupSet set = BackupSet.begin(target, cluster(), "the data of " + stopped.id(), groups);
    writeAll(set, groups, groupResults, group -> {
      set.markUnconfirmed(group);
      var _ = stopped.backup(group, set.fileOf(group));
    });
    output.warn(
        warning + " for each group, and lacks all later writes." + (damage == null ? advice : ""));
    return print(
        set,
        groupResults,
        damage == null
            ? "For groups without a snapshot, start " + stopped.id()
                + ", and back up into a new directory with --without-quorum."
            : "Back up another server into a new directory, or restore this one with --partial.");
  }

  /** Returns why a part of the log is unreadable, or null. */
  private static @Nullable String damageOf(StoppedServer stopped) {
    try {
      stopped.requireWholeLog();
      return null;
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  /** Writes the backups of these groups, and completes the set if no group has failed. */
  private void writeAll(
      BackupSet set, Set<GroupId> groups, GroupResults groupResults, GroupRunner.Task write)
      throws IOException, InterruptedException {
    allGroups
        .runner(8)
        .run(groups, write, groupResults, output.progress("Backing up", groups.size()));
    if (groupResults.isSuccess()) {
      set.complete();
    }
  }

  private int print(Backup backup) {
    Map<String, Object> map = describe(backup);
    map.put("confirmed", isConfirmed);
    output.print(map, file + " contains " + backup);
    return 0;
  }

  private int print(BackupSet set, GroupResults groupResults, String advice) {
    return groupResults.print(
        output,
        Map.of("unconfirmed", warnOfUnconfirmed(set, output)),
        "Backed up",
        "Unchanged",
        groupResults.isSuccess()
            ? set.directory() + " contains all groups."
            : set.directory() + " is incomplete. " + advice);
  }

  /** Returns the description of a backup for scripts. */
  static Map<String, Object> describe(Backup backup) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("group", backup.group().value());
    map.put("index", backup.last().index());
    map.put("term", backup.last().term());
    map.put("time", backup.time().toString());
    map.put("bytes", backup.snapshot().size());
    return map;
  }
}
