// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;

/** A Java process with which a test exchanges lines. Its standard error goes into a file. */
final class Program implements AutoCloseable {
  /** Time after which a test gives up waiting for a condition. */
  static final int TIMEOUT_SECONDS = 90;

  private static final int REPORTED_LINES = 25;

  private final String name;
  private final Path log;
  private final ChildProcess process;
  private final Thread reader;
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  /**
   * Starts a program.
   *
   * @param directory working directory, which also gets the log
   * @param events sees each line of the output first, and returns whether it has consumed the line
   * @param arguments options of the JVM, main class and its arguments
   */
  Program(String role, Jars jars, Path directory, Predicate<String> events, List<String> arguments)
      throws IOException {
    name = role + " of " + jars;
    log = Files.createTempFile(directory, role + "-" + jars + "-", ".log");
    ProcessBuilder jvm = Jvm.quick("-Xmx256m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=info")
        .classPath(jars.asOption())
        .running(arguments)
        .directory(directory.toFile());
    jvm.command().set(0, jars.javaHome().resolve("bin/java").toString());
    process = ChildProcess.piped(jvm, ProcessBuilder.Redirect.to(log.toFile()));
    reader = new Thread(() -> read(events), name);
    reader.setDaemon(true);
    reader.start();
  }

  /** Runs a program to its end, and returns its output. Fails unless the exit code is 0. */
  static String run(String role, Jars jars, Path directory, List<String> arguments)
      throws IOException, InterruptedException {
    try (Program program = new Program(role, jars, directory, line -> false, arguments)) {
      int code = program.awaitEnd();
      if (code != 0) {
        throw program.failure("has ended with " + code + "\n" + program.output());
      }
      return program.output();
    }
  }

  private void read(Predicate<String> events) {
    try {
      for (String line = process.line(); line != null; line = process.line()) {
        if (!events.test(line)) {
          lines.add(Optional.of(line));
        }
      }
    } catch (IOException | UncheckedIOException e) {
      lines.add(Optional.of(e.toString()));
    } finally {
      lines.add(Optional.empty());
    }
  }

  /** Writes a line, and returns the next line of the output. */
  String ask(String request) throws InterruptedException {
    try {
      process.send(request);
    } catch (IOException e) {
      throw failure("does not take \"" + request + "\": " + e);
    }
    return nextLine("the answer to \"" + request + "\"");
  }

  /** Waits for the next line of the output. */
  String nextLine(String expected) throws InterruptedException {
    Optional<String> line = lines.poll(TIMEOUT_SECONDS, SECONDS);
    if (line == null) {
      throw failure("has not printed " + expected);
    }
    return line.orElseThrow(() -> failure("has ended before " + expected));
  }

  /** Closes the input, waits for the end of the process, and returns its exit code. */
  int awaitEnd() throws IOException, InterruptedException {
    process.closeInput();
    if (!process.endsWithin(Duration.ofSeconds(TIMEOUT_SECONDS))) {
      throw failure("does not end");
    }
    reader.join();
    return process.awaitExit(Duration.ZERO);
  }

  /** Returns the lines of the output that nobody has taken. */
  String output() {
    return String.join("\n", lines.stream().flatMap(Optional::stream).toList());
  }

  /** Returns an error that names this program and shows the end of its log. */
  AssertionError failure(String problem) {
    return new AssertionError(name + " " + problem + "\nSee docs/compatibility.md.\n" + logEnd());
  }

  /** Returns the last lines of the log. */
  String logEnd() {
    try {
      List<String> all = new String(Files.readAllBytes(log), UTF_8).lines().toList();
      return "--- " + log + "\n"
          + String.join("\n", all.subList(Math.max(0, all.size() - REPORTED_LINES), all.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the process like {@code kill -9}, and reads the rest of its output. */
  @Override
  public void close() {
    process.close();
    try {
      reader.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
