// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.ServerReport;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupSet;
import io.quorate.cli.cluster.ClusterCommand;
import io.quorate.cli.cluster.OnlyGroup;
import io.quorate.cli.console.JsonText;
import io.quorate.cli.console.UsageException;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.transport.netty.RaftClient;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code state}, which prints the snapshot in a backup. */
@Command(
    name = "state",
    description = "Prints the state of a typed or JSON state machine as JSON, and its index on the"
        + " standard error. The server takes a snapshot, which a temporary file must hold.")
public final class StateCommand extends ClusterCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "Backup to read instead of a server.")
  private @Nullable Path file;

  @Option(
      names = "--from",
      paramLabel = "SERVER",
      description = "Id of the server, which may be marked as diverged, or lack a quorum.")
  private @Nullable NodeId server;

  @Override
  public Integer call() throws Exception {
    if (file == null) {
      return super.call();
    }
    if (server != null || isGroupNamed()) {
      throw new UsageException("a backup file excludes --from and --group");
    }
    Backup backup = BackupSet.verify(file);
    BackupCommand.warnIfMarked(file, backup, output);
    return print(file, backup);
  }

  @Override
  protected OnlyGroup onlyGroup() {
    return OnlyGroup.IF_MOST_ANSWER;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws IOException {
    List<ServerReport> reports = reports(client);
    if (server != null) {
      requireServer(reports, server);
    }
    Path directory = Files.createTempDirectory("quorate-state-");
    Path copy = directory.resolve("backup");
    // A signal must not leave the application's data behind.
    List.of(directory, copy).forEach(path -> path.toFile().deleteOnExit());
    PartialBackupCleanup drafts = PartialBackupCleanup.deleteAtExit(copy);
    try (drafts) {
      Backup backup = new OnlineBackup(
              server, /* requiresQuorum= */ server == null, "--from SERVER for a state", timeout())
          .download(client, reports, copy, () -> output.warn("this is" + BackupCommand.NO_QUORUM));
      client.close(); // A pager must not keep a connection that is reserved for operators.
      return print(copy, backup);
    } finally {
      Files.deleteIfExists(copy);
      Files.delete(directory);
    }
  }

  private int print(Path source, Backup backup) throws IOException {
    try {
      // Only the whole snapshot tells whether it is JSON, and a script must not get a part.
      copyState(source, part -> {});
    } catch (CharConversionException | CharacterCodingException _) {
      throw new IOException("the state is not JSON. For the built-in structures, use \"quorate"
          + " map\" or \"quorate lock list\". Otherwise use the application's own queries, or"
          + " \"quorate log dump --running\"");
    }
    spec.commandLine().getErr().println("State at index " + backup.last().index());
    copyState(source, output::printPart);
    output.printPart("\n");
    return 0;
  }

  private static void copyState(Path source, Consumer<String> out) throws IOException {
    try (InputStream in = Files.newInputStream(source)) {
      var _ = Backup.read(in);
      StoredSessions.skip(in);
      JsonText.copy(in, out);
    }
  }
}
