// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.HostSettings;
import io.quorate.benchmark.host.Library;
import io.quorate.examples.bench.ChildJvm;
import io.quorate.examples.bench.TempDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owner of the child JVMs and their data. It ends and deletes them when it is closed, and when
 * this JVM receives a signal to end.
 */
public final class Workspace implements AutoCloseable {
  private final TempDirectory directory;
  private final List<String> jvmOptions;
  private final List<ChildJvm> children = new ArrayList<>();
  private boolean isClosed;

  /**
   * Creates a directory inside the parent.
   *
   * @param jvmOptions further options for all child JVMs
   */
  public Workspace(Path parent, List<String> jvmOptions) throws IOException {
    this.directory = new TempDirectory(parent.toAbsolutePath());
    this.jvmOptions = jvmOptions;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "close"));
  }

  synchronized Path newDirectory() throws IOException {
    return Files.createTempDirectory(directory.path(), "cluster");
  }

  /** Holds the lock, so that the shutdown hook misses no process. */
  synchronized ChildJvm start(Candidate candidate, HostSettings settings) throws IOException {
    if (isClosed) {
      throw new IllegalStateException("the benchmark was stopped");
    }
    String heap = Math.max(1, settings.servers().size()) + "g";
    List<String> options = new ArrayList<>(List.of(
        "-Xms" + heap,
        "-Xmx" + heap,
        "-XX:+UseG1GC",
        // Otherwise the JIT compiler reads the files of the cgroup, which count as system calls.
        "-XX:-UseDynamicNumberOfCompilerThreads",
        "-XX:+DisplayVMOutputToStderr",
        "-Djava.net.preferIPv4Stack=true",
        "-Djava.io.tmpdir=" + settings.directory(),
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"));
    if (candidate.library() != Library.QUORATE) {
      options.add("-Dlogging.path=" + settings.directory());
      // The fast paths of older versions of Netty and protobuf need these.
      options.add("--add-opens=java.base/java.nio=ALL-UNNAMED");
      options.add("--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
      options.add("--add-opens=java.base/java.lang=ALL-UNNAMED");
      options.add("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
    }
    options.addAll(jvmOptions);
    String name = "a process of " + candidate.name();
    ChildJvm child =
        new ChildJvm(name, options, classPath(candidate), Host.class, settings.toArguments());
    children.add(child);
    return child;
  }

  private static String classPath(Candidate candidate) {
    String own = System.getProperty("java.class.path");
    if (candidate.library() == Library.QUORATE) {
      return candidate.build().isEmpty() ? own : candidate.build() + File.pathSeparator + own;
    }
    // A peer has its own versions of the libraries that Quorate uses too.
    Stream<String> harness = Stream.of(own.split(File.pathSeparator, -1))
        .filter(entry -> !entry.matches(".*/(netty|protobuf)-[^/]*\\.jar"));
    return Stream.concat(Stream.of(System.getProperty("benchmark.peers", "")), harness)
        .collect(Collectors.joining(File.pathSeparator));
  }

  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try {
      for (ChildJvm child : children) {
        child.kill();
      }
      directory.close();
    } catch (IOException e) {
      System.err.println("cannot delete " + directory.path() + ": " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
