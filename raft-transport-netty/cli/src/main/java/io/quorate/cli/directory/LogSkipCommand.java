// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.console.UsageException;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code log skip}. */
@Command(
    name = "skip",
    description = "Marks a command as failed, because it stops the server after each start. The"
        + " cluster then decides whether it counts as failed on all servers.")
final class LogSkipCommand extends DirectoryCommand {
  @Parameters(
      index = "1",
      paramLabel = "INDEX",
      description = "Index of the command, which the stop reason of the server names.")
  private long index;

  @Override
  public Integer call() throws IOException {
    long applied;
    try {
      applied = OfflineRepair.skip(directory, group(), index);
    } catch (IllegalStateException e) {
      explainMissingGroup(e);
      throw e;
    }
    if (index <= applied) {
      output.warn("This server has applied the log up to index " + applied + ", so a start can lose"
          + " an acknowledged write. Read \"A poison command stops a server\" in"
          + " docs/operate/recovery.md before you start it.");
    }
    output.print(
        Map.of("skipped", index),
        "Command " + index + " counts as failed on this server."
            + (index <= applied ? "" : " Start the server now."));
    return 0;
  }

  /** Throws no {@link UsageException}, because scripts rely on the exit code 1. */
  private void explainMissingGroup(IllegalStateException failure) throws IOException {
    try (StoppedServer server = StoppedServer.openUntilDamage(directory)) {
      var _ = log(server);
    } catch (UsageException missing) {
      throw new IllegalStateException(missing.getMessage(), failure);
    }
  }
}
