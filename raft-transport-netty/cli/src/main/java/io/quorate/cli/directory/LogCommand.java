// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import picocli.CommandLine.Command;

/** The commands {@code log …}. */
@Command(
    name = "log",
    description = "Inspects the data of a stopped server, and repairs its log and snapshots.",
    subcommands = {
      LogInfoCommand.class,
      LogVerifyCommand.class,
      LogDumpCommand.class,
      LogDiffCommand.class,
      LogSkipCommand.class,
      LogCutCommand.class,
      LogRepairCommand.class
    })
public final class LogCommand {
  private LogCommand() {}
}
