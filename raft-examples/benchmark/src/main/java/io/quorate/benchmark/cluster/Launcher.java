// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.engine.Workspace;
import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.HostSettings;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Scenario;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts the child JVMs of candidates. Its {@link Workspace} kills them, and deletes their data.
 */
public final class Launcher implements AutoCloseable {
  private final List<ChildJvm<Host>> children = new ArrayList<>();
  private final Workspace workspace;
  private final List<String> jvmOptions;

  /** The directory of Aeron's buffers, which would cause writes if they were on a disk. */
  private @Nullable Workspace sharedMemory;

  /**
   * Creates a directory inside the parent.
   *
   * @param jvmOptions further options for all child JVMs
   */
  public Launcher(Path parent, List<String> jvmOptions) throws IOException {
    this.workspace = new Workspace(parent, () -> children.forEach(ChildJvm::kill));
    this.jvmOptions = jvmOptions;
  }

  public Path directory() {
    return workspace.directory();
  }

  public void requireOpen() {
    workspace.requireOpen();
  }

  Path newDirectory() throws IOException {
    return Files.createTempDirectory(workspace.directory(), "cluster");
  }

  ChildJvm<Host> start(Candidate candidate, HostSettings settings) throws IOException {
    String heap = candidate.scenario().hasDatabase() ? "256m" : "1g";
    List<String> options = new ArrayList<>(List.of(
        // Thirty processes would otherwise touch more memory than the machine has.
        "-XX:MaxNewSize=" + (candidate.scenario().hasDatabase() ? "150m" : "256m"),
        "-Xms" + heap,
        "-Xmx" + heap,
        "-XX:+UseG1GC",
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
    if (candidate.library() == Library.AERON) {
      options.add("-Daeron.dir=" + sharedMemory().resolve("driver" + children.size()));
      options.add("-Dagrona.disable.bounds.checks=true");
      options.add("--add-opens=java.base/java.util.zip=ALL-UNNAMED");
    }
    if (candidate.library() == Library.RATIS) {
      // gRPC prints a stack trace for each stream to a server that has ended.
      options.add("-Djava.util.logging.config.file=/dev/null");
    }
    if (candidate.scenario() == Scenario.DATABASE) {
      // By default, SOFAJRaft copies its whole buffer again for each KiB that it reads from a file.
      options.add("-Djraft.byte_buf.size=" + (1 << 20));
    }
    if (candidate.scenario() == Scenario.DATABASE || candidate.scenario() == Scenario.FAILOVER) {
      // Bolt prints a stack trace for each attempt to reach a server that has ended.
      options.add("-Dorg.slf4j.simpleLogger.log.com.alipay.sofa.common=off");
    }
    options.addAll(jvmOptions);
    String name = "a process of " + candidate.name();
    workspace.start(() -> children.add(
        new ChildJvm<>(name, options, classPath(candidate), () -> new Host(settings))));
    return children.getLast();
  }

  private Path sharedMemory() throws IOException {
    if (sharedMemory == null) {
      sharedMemory = new Workspace(Path.of("/dev/shm"), workspace::close);
    }
    return sharedMemory.directory();
  }

  private static String classPath(Candidate candidate) {
    String own = ChildJvm.CLASS_PATH;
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
  public void close() {
    workspace.close();
    if (sharedMemory != null) {
      sharedMemory.close();
    }
  }
}
