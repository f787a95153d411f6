// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.engine.Workspace;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of one row and their directory, which end with it. */
final class Processes implements AutoCloseable {
  private final List<Runnable> killers = new ArrayList<>();
  private final Workspace workspace;
  private final List<String> jvmOptions;

  Processes(Path parent, List<String> jvmOptions) throws IOException {
    this.workspace = new Workspace(parent, () -> killers.forEach(Runnable::run));
    this.jvmOptions = jvmOptions;
  }

  /** Returns whether the {@code PATH} has all these programs. */
  static boolean areInstalled(String... programs) {
    List<String> path = List.of(System.getenv("PATH").split(File.pathSeparator, -1));
    return Stream.of(programs)
        .allMatch(name -> path.stream().anyMatch(each -> Files.isExecutable(Path.of(each, name))));
  }

  /** Returns the class path with the client of etcd, which has its own Netty and protobuf. */
  static String classPathWithEtcd() {
    Stream<String> own = Stream.of(ChildJvm.CLASS_PATH.split(File.pathSeparator, -1))
        .filter(entry -> !entry.matches(".*/(netty|protobuf)-[^/]*\\.jar"));
    return Stream.concat(own, Stream.of(System.getProperty("benchmark.etcd", "")))
        .collect(Collectors.joining(File.pathSeparator));
  }

  Path newDirectory() throws IOException {
    return Files.createTempDirectory(workspace.directory(), "d");
  }

  /** Starts a JVM, and does not wait for it. */
  <H> ChildJvm<H> jvm(String name, String classPath, ChildJvm.Start<H> start) throws IOException {
    return jvm(name, classPath, List.of(), start);
  }

  /** Starts a JVM with further options, and does not wait for it. */
  <H> ChildJvm<H> jvm(String name, String classPath, List<String> further, ChildJvm.Start<H> start)
      throws IOException {
    List<String> options = new ArrayList<>(List.of(
        "-Xmx2g",
        "-XX:+UseG1GC",
        "-XX:+DisplayVMOutputToStderr",
        "-Djava.io.tmpdir=" + workspace.directory(),
        // ZooKeeper's leader would report each follower that the benchmark stops as an error.
        "-Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.server.quorum.LearnerHandler=off",
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"));
    options.addAll(further);
    options.addAll(jvmOptions);
    List<ChildJvm<H>> started = new ArrayList<>();
    workspace.start(() -> {
      started.add(new ChildJvm<>(name, options, classPath, start));
      killers.add(0, started.get(0)::close);
    });
    return started.get(0);
  }

  /** Starts a program, and does not wait for it. */
  Process start(ProcessBuilder program) throws IOException {
    List<Process> started = new ArrayList<>();
    workspace.start(() -> {
      Process process = program.start();
      started.add(process);
      killers.add(0, () -> kill(process));
    });
    return started.get(0);
  }

  /** Starts a server whose output nobody reads. */
  Process daemon(List<String> command) throws IOException {
    return start(new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }

  static void kill(Process process) {
    process.destroyForcibly().onExit().join();
  }

  /** Runs a program, and returns its output, or throws it if the program fails. */
  String run(List<String> command) throws IOException, InterruptedException {
    ProcessBuilder program = new ProcessBuilder(command).redirectErrorStream(true);
    program
        .environment()
        .put("QUORATE_CACHE", workspace.directory().resolve("cache").toString());
    Process process = start(program);
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command + " has failed: " + output);
    }
    return output;
  }

  /** Repeats an attempt until it succeeds, for at most five minutes. */
  static <T> T retry(Callable<T> attempt) throws Exception {
    long begin = System.nanoTime();
    while (true) {
      try {
        return attempt.call();
      } catch (IOException | RuntimeException e) {
        if (System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(5)) {
          throw e;
        }
        Thread.sleep(20);
      }
    }
  }

  @Override
  public void close() {
    workspace.close();
  }
}
