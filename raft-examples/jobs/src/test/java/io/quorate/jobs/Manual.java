// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static java.util.stream.Collectors.joining;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Shell;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the manual's commands with the built jars, in a directory and on ports of the test. */
final class Manual implements AutoCloseable {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /** Further options for short-lived JVMs, with that for huge pages if this JVM has it. */
  private static final String QUICK_START = " -Xmn64m "
      + ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .filter(option -> option.endsWith("HugePages"))
          .collect(joining(" "));

  final List<Integer> httpPorts;

  private final Shell shell;
  private final Path directory;

  Manual(Path directory) {
    this.directory = directory;
    shell = new Shell(directory, LoopbackPorts::reserve);
    httpPorts = Stream.of(8081, 8082, 8083).map(shell::port).toList();
  }

  /** Returns the code blocks in a language that the section on the second release has. */
  static List<String> blocks(String language) throws IOException {
    String page = Files.readString(ROOT.resolve("docs/operate/spring-boot.md"));
    String section = page.substring(page.indexOf("## Your second release")).split("\n## ", 2)[0];
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(section)
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  /** Runs commands that must succeed, and returns their output. */
  String run(String commands) throws IOException, InterruptedException {
    String script = "set -ev\n"
        + "quorate() { java -jar \"$ROOT\"/raft-transport-netty/cli/target/quorate.jar \"$@\"; }\n"
        + shell.withPorts(commands).replace("raft-examples/", "\"$ROOT\"/raft-examples/");
    ProcessBuilder builder = shell.running(script);
    var environment = builder.environment();
    environment.put("ROOT", ROOT.toString());
    environment.put("JOBS_HTTP_PORTS", shell.withPorts("8081 8082 8083"));
    environment.put("JOBS_RAFT_PORTS", shell.withPorts("7201 7202 7203"));
    // With frequent snapshots, each release starts from one that the other has written.
    environment.merge(
        "JAVA_TOOL_OPTIONS", QUICK_START + " -Dquorate.snapshots.every-entries=50", String::concat);
    return ChildProcess.run(builder, ChildProcess.NO_LIMIT);
  }

  /** Returns the process of a server from 0 to 2 if it runs. */
  Optional<ProcessHandle> process(int server) throws IOException {
    Path file = directory.resolve("data/jobs/n" + (server + 1) + ".pid");
    String id = Files.exists(file) ? Files.readString(file).strip() : "";
    String port = "--server.port=" + httpPorts.get(server);
    return id.isEmpty()
        ? Optional.empty()
        : ProcessHandle.of(Long.parseLong(id))
            .filter(found -> found.info().commandLine().orElse("").contains(port));
  }

  @Override
  public void close() throws IOException {
    for (int server = 0; server < 3; server++) {
      process(server).ifPresent(ProcessHandle::destroyForcibly);
    }
    for (int server = 0; server < 3; server++) {
      int own = server;
      Await.until(() -> process(own).isEmpty());
    }
  }
}
