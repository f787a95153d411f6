// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import static io.quorate.projects.InstalledBuild.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorial in an empty folder: saves its files, runs its commands in one shell, and
 * compares their output with the page. Only the ports, the version of Quorate and the names of the
 * leaders differ.
 */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS)
class TutorialTest {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^(?:Save this file as `([^`]+)`:\n)?```(\\w+)\n(.*?)^```");

  /** A port of the page. Its last digit can be a variable of the shell. */
  private static final Pattern PORT = Pattern.compile("\\b(710|808)([1-3]|\\$\\w+)\\b");

  private static final String NEXT_COMMANDS = "-----";

  private final StringBuilder script = new StringBuilder();
  private final StringBuilder expected = new StringBuilder();
  private final Map<String, Integer> ports = new TreeMap<>();

  @Test
  void everyStepHasTheOutputThatThePageShows(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path work)
      throws Exception {
    try (InstalledBuild build = new InstalledBuild()) {
      prepareShell(build);
      String page = build.withVersion(Files.readString(ROOT.resolve("docs/tutorial.md")));
      BLOCK
          .matcher(page)
          .results()
          .forEach(block -> add(block.group(1), block.group(2), withPorts(block.group(3))));

      String output = run(build, work);

      assertThat(anyLeader(output))
          .as("the output in %s%n%s", work, Files.readString(work.resolve("errors")))
          .contains("after: ")
          .isEqualTo(anyLeader(expected.toString()));
    }
  }

  private void prepareShell(InstalledBuild build) {
    script.append("trap 'kill -9 $(jobs -p) 2>/dev/null; wait' EXIT\n");
    // Debian's Maven resets the terminal's colours even if it prints nothing else.
    script.append(build.mavenCommand().stream()
        .collect(Collectors.joining(
            "' '", "mvn() { '", "' \"$@\" | tr -d '\\033' | sed 's/\\[0m//g'; }\n")));
    for (String port : List.of("7101", "7102", "7103", "8081", "8082", "8083")) {
      ports.put(port, LoopbackPorts.reserve());
      script.append("PORTS[%s]=%s\n".formatted(port, ports.get(port)));
    }
  }

  private String withPorts(String text) {
    return PORT.matcher(text)
        .replaceAll(port -> Matcher.quoteReplacement(
            port.group(2).startsWith("$")
                ? "${PORTS[" + port.group() + "]}"
                : String.valueOf(ports.get(port.group()))));
  }

  private void add(String file, String language, String text) {
    if (file != null) {
      script.append("cat > %s <<'END_OF_FILE'\n%sEND_OF_FILE\n".formatted(file, text));
    } else if (language.equals("sh")) {
      script.append("echo ").append(NEXT_COMMANDS).append('\n').append(text);
      expected.append(NEXT_COMMANDS).append('\n');
    } else {
      assertThat(language).as("a block that is neither a file nor a command").isEqualTo("text");
      expected.append(text);
    }
  }

  private String run(InstalledBuild build, Path work) throws IOException, InterruptedException {
    Path output = work.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(
            "bash", "--norc", Files.writeString(work.resolve("script"), script).toString())
        .directory(Files.createDirectory(work.resolve("counter")).toFile())
        .redirectOutput(output.toFile())
        .redirectError(work.resolve("errors").toFile());
    Map<String, String> environment = builder.environment();
    build.prepareForMaven(environment);
    Path java = Path.of(System.getProperty("java.home"), "bin");
    environment.merge("PATH", java.toString(), (rest, first) -> first + File.pathSeparator + rest);
    environment.put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    environment.put("no_proxy", "127.0.0.1");
    Process bash = builder.start();
    try {
      assertThat(bash.waitFor(10, TimeUnit.MINUTES))
          .as("the end of the commands after%n%s", Files.readString(output))
          .isTrue();
    } finally {
      bash.descendants().forEach(ProcessHandle::destroyForcibly);
      bash.destroyForcibly();
    }
    return Files.readString(output);
  }

  private static String anyLeader(String output) {
    return output.replaceAll("\\bn[1-3]\\b", "n?");
  }
}
