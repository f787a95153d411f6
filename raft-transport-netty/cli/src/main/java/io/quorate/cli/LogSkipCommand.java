// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import io.quorate.Recovery;
import io.quorate.StoppedServer;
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
    try {
      Recovery.skip(directory, group(), index);
    } catch (IllegalStateException e) {
      explainMissingGroup(e);
      throw e;
    }
    boolean wasApplied = index <= appliedIndex();
    if (wasApplied) {
      output.warn("This server has applied command " + index + ", so a start can lose an"
          + " acknowledged write. Check the index in the stop reason. Before the start, \"log skip\""
          + " with the right index replaces this mark.");
    }
    output.print(
        Map.of("skipped", index),
        "Command " + index + " counts as failed on this server."
            + (wasApplied ? "" : " Start the server now."));
    return 0;
  }

  private long appliedIndex() throws IOException {
    try (StoppedServer server = StoppedServer.openUntilDamage(directory)) {
      return log(server).hardState().appliedIndex();
    }
  }

  /** Throws no {@link Mistake}, because scripts rely on the exit code 1. */
  private void explainMissingGroup(IllegalStateException failure) throws IOException {
    try (StoppedServer server = StoppedServer.openUntilDamage(directory)) {
      var unused = log(server);
    } catch (Mistake missing) {
      throw new IllegalStateException(missing.getMessage(), failure);
    }
  }
}
