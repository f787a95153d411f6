// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A process that runs the quick start. Each line of its input reads the value and adds 1. */
final class Server implements AutoCloseable {
  private static final Pattern NEW_VALUE = Pattern.compile("(?m)^now (\\d+)\\R");

  private final ChildProcess process;

  /** Starts {@code java} with these arguments and the id. */
  Server(Project project, List<String> arguments, String id) throws IOException {
    ProcessBuilder jvm =
        Jvm.quick().classPath().running(arguments).directory(project.directory.toFile());
    jvm.command().add(id);
    process = ChildProcess.start(jvm, Files.createTempFile(project.directory, id, ".log"));
  }

  String output() {
    return process.output();
  }

  /** Fails with the output if the process has ended. */
  void requireAlive() {
    assertThat(process.isAlive()).as("the server runs:%n%s", output()).isTrue();
  }

  /** Adds 1, and returns the new value. */
  long increment() throws IOException, InterruptedException {
    int known = newValues().size();
    process.send("");
    long limit = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (newValues().size() == known) {
      requireAlive();
      assertThat(System.nanoTime() - limit).as("an answer:%n%s", output()).isNegative();
      Thread.sleep(20);
    }
    return newValues().get(known);
  }

  private List<Long> newValues() {
    return NEW_VALUE
        .matcher(output())
        .results()
        .map(match -> Long.valueOf(match.group(1)))
        .toList();
  }

  /** Closes the input, which ends the quick start, and returns the exit code. */
  int finish() throws IOException, InterruptedException {
    process.closeInput();
    return process.awaitExit(Duration.ofMinutes(1));
  }

  /** Kills the process as {@code kill -9} does. */
  @Override
  public void close() {
    process.close();
  }
}
