// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import static io.quorate.projects.InstalledBuild.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Shell;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorial in an empty folder: writes its files, runs its commands in one shell, and
 * compares their output with the page. Only the ports, the version of Quorate, the details of a
 * status and the names of the leaders differ.
 */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class TutorialTest {
  private static final Pattern BLOCK = Pattern.compile(
      "(?ms)^(?:(?:Save this file as|Add these lines to) `([^`]+)`(?:, below `([^`]+)`)?:\n)?"
          + "```(\\w+)\n(.*?)^```");

  private static final Pattern STATUS = Pattern.compile(
      "SERVER +ROLE +TERM +LAST +APPLIED +LAG\n(n\\d .*\n){3}Identity .*\n([^-].*\n)+");

  private static final String NEXT_COMMANDS = "-----";

  private final StringBuilder script = new StringBuilder();
  private final StringBuilder expected = new StringBuilder();

  @Test
  void everyStepHasTheOutputThatThePageShows(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path work)
      throws Exception {
    try (InstalledBuild build = new InstalledBuild()) {
      Shell shell = new Shell(work, LoopbackPorts::reserve);
      prepareShell(build);
      String page = build.withVersion(Files.readString(ROOT.resolve("docs/tutorial.md")));
      BLOCK
          .matcher(page)
          .results()
          .forEach(block ->
              add(block.group(1), block.group(2), block.group(3), shell.withPorts(block.group(4))));

      String output = run(shell, build, work);

      assertThat(anyLeader(output))
          .as("the output in %s%n%s", work, Files.readString(work.resolve("errors")))
          .contains("The commands have version 2.")
          .isEqualTo(anyLeader(expected.toString()));
      assertThat(work.resolve("errors")).content().doesNotContain("restricted method");
    }
  }

  private void prepareShell(InstalledBuild build) {
    script.append("trap 'kill -9 $(jobs -p) 2>/dev/null; wait' EXIT\n");
    Path tool = ROOT.resolve("raft-transport-netty/cli/target/quorate.jar").toAbsolutePath();
    script.append("QUORATE='%s'\n".formatted(tool));
    // Debian's Maven resets the terminal's colours even if it prints nothing else.
    script.append(build.mavenCommand().stream()
        .collect(Collectors.joining(
            "' '", "mvn() { '", "' \"$@\" | tr -d '\\033' | sed 's/\\[0m//g'; }\n")));
  }

  private void add(String file, String below, String language, String text) {
    if (below != null) {
      script.append("cat > lines <<'END_OF_FILE'\n%sEND_OF_FILE\n".formatted(text));
      script.append("sed '/%s/r lines' %2$s > edited && mv edited %2$s\n".formatted(below, file));
    } else if (file != null) {
      script.append("cat > %s <<'END_OF_FILE'\n%sEND_OF_FILE\n".formatted(file, text));
    } else if (language.equals("sh")) {
      script.append("echo ").append(NEXT_COMMANDS).append('\n').append(text);
      expected.append(NEXT_COMMANDS).append('\n');
    } else {
      assertThat(language).as("a block that is neither a file nor a command").isEqualTo("text");
      expected.append(text);
    }
  }

  private String run(Shell shell, InstalledBuild build, Path work)
      throws IOException, InterruptedException {
    ProcessBuilder command = shell
        .running(script.toString())
        .directory(Files.createDirectory(work.resolve("shop")).toFile())
        .redirectError(work.resolve("errors").toFile());
    build.prepareForMaven(command.environment());
    try (ChildProcess bash = ChildProcess.start(command, work.resolve("output"))) {
      bash.awaitExit(Duration.ofMinutes(10));
      return bash.output();
    }
  }

  private static String anyLeader(String output) {
    // Of a status, only the columns and the three servers are the same in every run.
    return STATUS.matcher(output).replaceAll("a status\n").replaceAll("\\bn[1-3]\\b", "n?");
  }
}
