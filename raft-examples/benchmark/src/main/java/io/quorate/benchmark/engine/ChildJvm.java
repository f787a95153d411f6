// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A JVM that this program has started, with one object in it. Calls and their results travel
 * serialized through the child's standard input and output. The child ends when its input ends, so
 * it never outlives its parent.
 *
 * @param <H> type of the object in the child
 */
public final class ChildJvm<H> implements AutoCloseable {
  /** The class path of this JVM. */
  public static final String CLASS_PATH = System.getProperty("java.class.path");

  private static final long END_SECONDS = 20;

  /**
   * Creates the object in the child. If it is {@link AutoCloseable}, the child closes it at its
   * end.
   */
  public interface Start<H> extends Serializable {
    H start() throws Exception;
  }

  private final String name;
  private final Process process;

  /**
   * Starts a JVM, and does not wait for it.
   *
   * @param name name of the child in error messages
   */
  public ChildJvm(String name, List<String> jvmOptions, String classPath, Start<H> start)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmOptions);
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(List.of("-cp", classPath, ChildMain.class.getName()));
    this.name = name;
    this.process = new ProcessBuilder(command)
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
    write(start);
  }

  public long pid() {
    return process.pid();
  }

  /** Waits until the child has created its object. */
  public void awaitStart() {
    call(host -> true);
  }

  /** Runs a call in the child, and returns its result. An exception ends the child. */
  public <T> T call(Call<H, T> call) {
    return send(call).get();
  }

  /** Starts a call. The supplier waits for the result, and must be used before the next call. */
  public <T> Supplier<T> send(Call<H, T> call) {
    write(call);
    return () -> {
      try {
        return ChildMain.<T>read(process.getInputStream());
      } catch (IOException | ClassNotFoundException e) {
        throw new IllegalStateException(name + " has ended, or its answer is unreadable", e);
      }
    };
  }

  private void write(Object request) {
    try {
      ChildMain.write(process.getOutputStream(), request);
    } catch (IOException e) {
      throw new IllegalStateException("cannot send a request to " + name, e);
    }
  }

  /** Lets the child end once it has created its object, and throws its output if it fails. */
  public void finish() throws IOException {
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(name + " has failed: " + output);
    }
  }

  /** Kills the child like {@code kill -9}, and waits until it has ended. */
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  /** Closes the child's standard input, and kills the child if it does not end in time. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      process.waitFor(END_SECONDS, TimeUnit.SECONDS);
    } catch (IOException _) {
      // The child does not read its input any more.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    kill();
  }
}
