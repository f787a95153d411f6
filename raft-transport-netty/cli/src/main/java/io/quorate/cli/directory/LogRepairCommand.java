// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.console.Output;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code log repair}. */
@Command(
    name = "repair",
    description =
        "Sets damaged snapshots aside if the log reaches back to an intact one. Nothing is lost.")
final class LogRepairCommand implements Callable<Integer> {
  @Parameters(paramLabel = "DIR", description = "Data directory of a stopped server.")
  private Path directory;

  @Mixin
  private final Output output = new Output();

  @Override
  public Integer call() throws IOException {
    StoppedServer.SnapshotRepair repair = StoppedServer.repairSnapshots(directory);
    List<String> lines = new ArrayList<>();
    repair.setAside().forEach(file -> lines.add("A damaged snapshot is now " + file + "."));
    repair
        .needed()
        .forEach(file ->
            lines.add(file + " is damaged, and the log reaches back to no intact snapshot."));
    if (!repair.needed().isEmpty()) {
      lines.add("Follow \"A snapshot is damaged\" in docs/operate/recovery.md.");
    } else {
      lines.add(
          lines.isEmpty()
              ? "No snapshot is damaged, so nothing was changed."
              : "Start the server. It computes the state from the log again.");
    }
    output.print(
        Map.of("setAside", names(repair.setAside()), "needed", names(repair.needed())),
        String.join(System.lineSeparator(), lines));
    return repair.needed().isEmpty() ? 0 : 1;
  }

  private static List<String> names(List<Path> files) {
    return files.stream().map(Path::toString).toList();
  }
}
