// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.Recovery;
import io.quorate.cli.console.Confirmation;
import io.quorate.cli.console.Output;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code log cut}. */
@Command(
    name = "cut",
    description = "Truncates a corrupt log before the damage, if no other server has an intact log."
        + " Acknowledged writes can be lost.")
final class LogCutCommand implements Callable<Integer> {
  private static final String RISKS = String.join(
      System.lineSeparator(),
      "Everything after the damage is lost for good, unless other servers have it.",
      "- If the other servers have a quorum, do not do this. Empty the data directory, and start"
          + " this server as after a lost disk.",
      "- If another server has an intact log, force a configuration there.",
      "- This server has no vote afterwards, until you force a configuration on it.");

  @Parameters(paramLabel = "DIR", description = "Data directory of a stopped server.")
  private Path directory;

  @Mixin
  private final Confirmation confirmation = new Confirmation();

  @Mixin
  private final Output output = new Output();

  @Override
  public Integer call() throws IOException {
    confirmation.require(RISKS);
    SortedMap<GroupId, Long> ends = Recovery.cutLog(directory);
    Map<String, Long> lastIndexes = new TreeMap<>();
    ends.forEach((group, last) -> lastIndexes.put(String.valueOf(group.value()), last));
    output.print(
        Map.of("lastIndexes", lastIndexes),
        "The log now ends at "
            + ends.entrySet().stream()
                .map(end -> "entry " + end.getValue()
                    + (end.getKey().equals(GroupId.FIRST)
                        ? ""
                        : " of state machine " + end.getKey().value()))
                .collect(Collectors.joining(", "))
            + ". The damaged one is in " + directory.resolve("log.damaged")
            + ". Now run \"quorate force-configuration\".");
    return 0;
  }
}
