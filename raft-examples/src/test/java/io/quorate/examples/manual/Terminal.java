// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Quorate;
import io.quorate.examples.counter.CounterMain;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Shell;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A bash in a directory that looks like the repository after a build. Its jars refer to the class
 * path of this test. Commands run as written, except that they get reserved ports, and a directory
 * of the test instead of {@code /var/tmp}.
 */
final class Terminal {
  /** An address that is not certainly one of the test's own servers. */
  private static final Pattern FOREIGN_ADDRESS =
      Pattern.compile("://(?!localhost:|127\\.0\\.0\\.1:)"
          + "|(?<![\\w.-])(?!(localhost|127\\.0\\.0\\.1):(700|710|808|809)(\\d|\\$i)\\b)[\\w.-]+:\\d{2,}"
          + "|(?<![\\w.])(?!127\\.0\\.0\\.1:)\\d+(\\.\\d+){3}");

  /**
   * Bash stays alive after the last command, so that its background jobs can be found and ended.
   */
  private static final String PRELUDE = """
      exec 3<&0 </dev/null
      trap 'echo $? > status.new; mv status.new status; read -u 3' EXIT
      set -e -o pipefail
      shopt -s expand_aliases
      PS4='+ $SECONDS s: '
      """;

  private final Path directory;
  private final Shell shell;

  Terminal(Path directory) throws IOException {
    this.directory = directory;
    shell = new Shell(directory, LoopbackPorts::reserve);
    writeJar("raft-examples/target/raft-examples.jar", CounterMain.class);
    writeJar("raft-transport-netty/cli/target/quorate.jar", Quorate.class);
    writeJar("raft-core/testing/target/raft-testing.jar", Object.class);
  }

  private void writeJar(String name, Class<?> main) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, main.getName());
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Pattern.compile(File.pathSeparator)
            .splitAsStream(System.getProperty("java.class.path"))
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(Collectors.joining(" ")));
    Path jar = directory.resolve(name);
    Files.createDirectories(jar.resolveSibling(""));
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
  }

  /** Returns the reserved port that stands for a port of the manual. */
  int port(int written) {
    return shell.port(written);
  }

  /** Returns the directory that stands for {@code /var/tmp}. */
  Path temporary() {
    return directory.resolve("tmp");
  }

  /** Runs these lines, ends their background jobs, and fails if one of them has failed. */
  void run(List<String> lines) throws IOException, InterruptedException {
    String written = String.join("\n", lines);
    assertThat(written).as("commands that a test may run").doesNotContainPattern(FOREIGN_ADDRESS);
    String commands = shell.withPorts(written).replace("/var/tmp", temporary().toString());
    ProcessBuilder script = shell.running(PRELUDE + "set -x\n" + commands);
    Path status = directory.resolve("status");
    try (ChildProcess bash = ChildProcess.start(script, directory.resolve("output"))) {
      long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
      while (!Files.exists(status) && !bash.endsWithin(Duration.ofMillis(50))) {
        assertThat(System.nanoTime() - deadline)
            .withFailMessage(() -> "a command hangs:\n" + bash.output())
            .isNegative();
      }
      assertThat(status).as(bash.output()).hasContent("0");
    }
  }
}
