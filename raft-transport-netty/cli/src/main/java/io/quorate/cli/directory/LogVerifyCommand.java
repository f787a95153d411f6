// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.console.Output;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.CorruptLogException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code log verify}. */
@Command(
    name = "verify",
    description = "Verifies the checksums of the log and all snapshots, and reports corruption.")
final class LogVerifyCommand implements Callable<Integer> {
  private static final String REMEDY = "Do not start this server. If the others have a quorum,"
      + " empty its data directory, and start it as after a lost disk. Otherwise follow \"A log is"
      + " damaged\" in docs/operate/recovery.md.";

  private static final String SNAPSHOT_REMEDY =
      "The log is intact. Run \"quorate log repair\", and see"
          + " \"A snapshot is damaged\" in docs/operate/recovery.md.";

  private static final String KEEP = "Another release has written to this directory. Change"
      + " nothing, and verify it with that release.";

  @Parameters(paramLabel = "DIR", description = "Data directory of a stopped server.")
  private Path directory;

  @Mixin
  private final Output output = new Output();

  @Override
  public Integer call() throws IOException {
    List<IOException> found;
    String remedy = REMEDY;
    try (StoppedServer server = StoppedServer.open(directory)) {
      found = server.verify();
      if (!found.isEmpty() && server.log().verify().isEmpty()) {
        remedy = SNAPSHOT_REMEDY;
      }
    } catch (CorruptLogException e) {
      found = List.of(e);
    }
    List<String> damage = found.stream().map(Throwable::getMessage).toList();
    if (found.stream().anyMatch(UnknownFormatException::isCauseOf)) {
      remedy = KEEP;
    }
    String newLine = System.lineSeparator();
    output.print(
        Map.of("damage", damage),
        damage.isEmpty()
            ? "All checksums are correct."
            : String.join(newLine, damage) + newLine + remedy);
    return damage.isEmpty() ? 0 : 1;
  }
}
