// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.CommandDecision;
import io.quorate.cli.console.Confirmation;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code decide}, for a cluster that waits for a lost server's vote on a command. */
@Command(
    name = "decide",
    description = "Decides a command for which the cluster waits, without the missing servers."
        + " An acknowledged write can be lost.")
public final class DecideCommand extends ClusterCommand {
  /** The two decisions, of which the operator must name one. */
  private static final class Choice {
    @Option(
        names = "--failed",
        required = true,
        description = "The cluster continues without the command.")
    private boolean failed;

    @Option(
        names = "--applied",
        required = true,
        description = "The command stays. Servers that have failed on it stop, and try it again"
            + " after a restart.")
    private boolean applied;
  }

  @Parameters(
      paramLabel = "INDEX",
      description = "Index of the command, which the finding undecided-command names.")
  private long index;

  @ArgGroup(multiplicity = "1")
  private Choice choice = new Choice();

  @Mixin
  private final Confirmation confirmation = new Confirmation();

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws IOException {
    var _ = reportsBeforeChange(client);
    String risk = choice.failed
        ? "If a missing server has acknowledged entry " + index + ", that write is lost for good."
        : "No server gets past entry " + index + " until its state machine can apply it.";
    confirmation.require(risk);
    Waits.join(client.decideCommand(
        index, choice.applied ? CommandDecision.APPLIED : CommandDecision.FAILED));
    String outcome = choice.applied ? "applied" : "failed";
    output.print(
        Map.of("index", index, "decision", outcome),
        "Entry " + index + " counts as " + outcome + ".");
    return 0;
  }
}
