// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import picocli.CommandLine.Command;

/** The command {@code bench}. Each benchmark is a subcommand. */
@Command(
    name = "bench",
    description = {
      "Measures a cluster on this machine. At the end, the data of the cluster is deleted."
    },
    subcommands = {
      AllBenches.class,
      LoadBench.class,
      FailoverBench.class,
      RestartBench.class,
      CatchUpBench.class,
      SnapshotBench.class,
      WaitingReadsBench.class,
      WatchesBench.class,
      GroupsBench.class
    },
    footer = {"", "Exit codes: 1 a request or the cluster failed; 2 an option is wrong."})
public final class BenchCommand {
  /** Creates the command. */
  public BenchCommand() {}
}
