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
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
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
      "Without a quorum, and with --data, the backup may lack acknowledged writes. A warning says so."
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
      description =
          "New file for the backup, or new directory for all groups. Repeat the command to complete a directory.")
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

  @Option(names = "--require-quorum", description = "Fail if no quorum confirms the backup.")
  private boolean requiresQuorum;

  @Mixin
  private final AllGroupsOptions allGroups = new AllGroupsOptions();

  /** Whether a quorum confirms the backup of a single group. */
  private boolean isConfirmed = true;

  private final KeptBackups kept = new KeptBackups();

  @Override
  public Integer call() throws Exception {
    Path target = file();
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
    OnlineBackup online = new OnlineBackup(server, requiresQuorum, timeout());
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
    PartialBackupCheck.requireSameCluster(file(), cluster(), overview);
    BackupSet set = BackupSet.begin(file(), cluster(), PartialBackupCheck.ONLINE, overview.known());
    writeAll(set, group -> whyMissing(overview, group), groupResults, group -> {
      ToolClient.of(client).identities().requireVerified(group);
      try (RaftClient<Bytes, Bytes> ofGroup = ToolClient.forGroup(client, group, overview)) {
        List<ServerReport> reports = Objects.requireNonNull(overview.groups().get(group));
        set.expect(group, true);
        var unused =
            online.download(ofGroup, reports, set.fileOf(group), () -> set.expect(group, false));
      }
    });
    return print(set, groupResults, "Repeat the command to add the missing groups.");
  }

  /** Returns why no server can back up a group, or null if one runs it. */
  private static @Nullable String whyMissing(Overview overview, GroupId group) {
    if (overview.groups().containsKey(group)) {
      return null;
    }
    NodeId holder = overview.stored().get(group);
    return holder != null
        ? GroupResults.whyStored(holder)
        : "an earlier run has seen the group, but no server that answers has it."
            + " If it was deleted, choose a new directory";
  }

  /** Returns the groups of a set whose backups no quorum has confirmed, in this run or earlier. */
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
    String advice = " For its whole state, start " + stopped.id() + " and leave out --data.";
    String damage = damageOf(stopped);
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
    BackupSet set = BackupSet.begin(target, cluster(), sourceOf(stopped), groups);
    writeAll(set, group -> null, groupResults, group -> {
      set.expect(group, false);
      var unused = stopped.backup(group, set.fileOf(group));
    });
    output.warn(
        warning + " for each group, and lacks all later writes." + (damage == null ? advice : ""));
    return print(
        set,
        groupResults,
        damage == null
            ? "For groups without a snapshot, start " + stopped.id()
                + ", and back up into a new directory without --data."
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

  /** Returns a text that differs for another data directory, and after the server has run. */
  private static String sourceOf(StoppedServer stopped) {
    long hash = 0;
    for (GroupId group : stopped.log().groups()) {
      RecoveredLog log = DirectoryCommand.log(stopped, group);
      HardState state = log.hardState();
      for (long part : List.of(
          group.value(), log.lastIndex(), state.term(), state.diskId(), state.entryTime())) {
        hash = 1_000_003 * hash + part;
      }
    }
    return "the data of " + stopped.id() + " with the fingerprint " + Long.toHexString(hash);
  }

  /**
   * Writes the backups of a set, except those that an earlier run has written.
   *
   * @param whyMissing returns why the source lacks a group, or null if it has the group
   */
  private void writeAll(
      BackupSet set,
      Function<GroupId, @Nullable String> whyMissing,
      GroupResults groupResults,
      GroupRunner.Task write)
      throws IOException, InterruptedException {
    List<GroupId> missing = new ArrayList<>();
    for (GroupId group : set.groups()) {
      String why = whyMissing.apply(group);
      if (requiresQuorum && set.isUnconfirmed(group)) {
        groupResults.onFailed(
            group, "an earlier run took its backup without a quorum. Delete that file");
      } else if (Files.exists(set.fileOf(group))) {
        try {
          var unused = set.verify(group);
          kept.add(group, set.fileOf(group));
          groupResults.onUnchanged(group);
        } catch (IOException e) {
          groupResults.onFailed(group, Output.reasonOf(e) + ". Delete this file");
        }
      } else if (why != null) {
        groupResults.onFailed(group, why);
      } else {
        missing.add(group);
      }
    }
    allGroups
        .runner(8)
        .run(missing, write, groupResults, output.progress("Backing up", missing.size()));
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
    Map<String, Object> further = new LinkedHashMap<>();
    further.put("unconfirmed", warnOfUnconfirmed(set, output));
    String oldestKept = kept.warn(output);
    if (oldestKept != null) {
      further.put("oldestKept", oldestKept);
    }
    return groupResults.print(
        output,
        further,
        "Backed up",
        "Kept from an earlier run",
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
