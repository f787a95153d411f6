// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A JVM that this program has started. Its standard input takes one request per line, and its
 * standard output returns the answers. The child must end when its standard input ends.
 */
public final class ChildJvm implements AutoCloseable {
  private static final long END_SECONDS = 20;

  private final String name;
  private final Process process;
  private final BufferedWriter requests;
  private final BufferedReader answers;

  /** Starts a JVM with the class path of this JVM. */
  ChildJvm(String name, List<String> jvmOptions, Class<?> main, List<String> arguments)
      throws IOException {
    this(name, jvmOptions, System.getProperty("java.class.path"), main, arguments);
  }

  /**
   * Starts a JVM.
   *
   * @param name name of the child in error messages
   * @param main class with the {@code main} method
   */
  public ChildJvm(
      String name, List<String> jvmOptions, String classPath, Class<?> main, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    if (Runtime.version().feature() >= 24) {
      // Without this option JDK 24 prints a warning. JDK 17 does not know the option.
      command.add("--enable-native-access=ALL-UNNAMED");
    }
    command.addAll(List.of("-cp", classPath, main.getName()));
    command.addAll(arguments);
    this.name = name;
    this.process = new ProcessBuilder(command)
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
    this.requests = process.outputWriter();
    this.answers = process.inputReader();
  }

  public long pid() {
    return process.pid();
  }

  /** Sends a request and returns the next line of the child. */
  public String ask(String request) {
    send(request);
    return readLine();
  }

  public void send(String request) {
    try {
      requests.write(request);
      requests.newLine();
      requests.flush();
    } catch (IOException e) {
      throw new IllegalStateException(name + " does not accept requests any more", e);
    }
  }

  /** Waits for the next line of the child and returns this line. */
  public String readLine() {
    String line;
    try {
      line = answers.readLine();
    } catch (IOException e) {
      throw new IllegalStateException("cannot read the output of " + name, e);
    }
    if (line == null) {
      throw new IllegalStateException(name + " has ended");
    }
    return line;
  }

  /** Kills the child like {@code kill -9}, and waits until it has ended. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Closes the child's standard input, and kills the child if it does not end in time. */
  @Override
  public void close() {
    try {
      requests.close();
    } catch (IOException e) {
      process.destroyForcibly();
    }
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
