// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Folders;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The artifacts of this build in the local Maven repository, until {@link #close}.
 *
 * <p>They have a version that exists nowhere else. So a project cannot get the jars of an earlier
 * install, and yet it uses the downloads and the settings of the Maven that runs this test.
 */
final class InstalledBuild implements AutoCloseable {
  static final Path ROOT = Path.of("../..");
  static final String BUILT_VERSION = System.getProperty("quorate.version");

  private static final Path REPOSITORY = Path.of(System.getProperty("maven.repository"));
  private static final Map<String, String> JARS = Map.of(
      "raft-core", "raft-core",
      "raft-json", "raft-core/json",
      "raft-rehearsal", "raft-core/rehearsal",
      "raft-testing", "raft-core/testing",
      "raft-transport-netty", "raft-transport-netty");

  final String version = "0.0.0-test" + UUID.randomUUID().toString().substring(0, 8);
  private final List<Path> directories = new ArrayList<>();

  InstalledBuild() throws IOException {
    try {
      installPom("quorate-parent", ROOT);
      for (var jar : JARS.entrySet()) {
        String artifact = jar.getKey();
        Path module = ROOT.resolve(jar.getValue());
        Files.copy(
            module.resolve("target/" + artifact + "-" + BUILT_VERSION + ".jar"),
            installPom(artifact, module).resolve(artifact + "-" + version + ".jar"));
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private Path installPom(String artifact, Path module) throws IOException {
    Path directory = REPOSITORY.resolve("io/quorate").resolve(artifact).resolve(version);
    directories.add(Files.createDirectories(directory));
    Files.writeString(
        directory.resolve(artifact + "-" + version + ".pom"),
        withVersion(Files.readString(module.resolve("pom.xml"))));
    return directory;
  }

  /** Returns a POM that names the installed version in place of the version of this build. */
  String withVersion(String pom) {
    return pom.replace("<version>" + BUILT_VERSION + "<", "<version>" + version + "<");
  }

  /** Returns the command that starts the Maven of this build with its settings. */
  List<String> mavenCommand() {
    String program = File.separatorChar == '/' ? "mvn" : "mvn.cmd";
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("maven.home"), "bin", program).toString(),
        "-B",
        "-ntp",
        "-Dmaven.repo.local=" + REPOSITORY));
    String settings = System.getProperty("maven.settings", "");
    if (Files.isRegularFile(Path.of(settings))) {
      command.addAll(List.of("-s", settings));
    }
    if ("offline=true".equals(System.getProperty("maven.option"))) {
      command.add("-o");
    }
    return command;
  }

  /** Changes the environment of a process that will start Maven. */
  void prepareForMaven(Map<String, String> environment) {
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
    // The outer Maven may have set this variable to the checkout, whose options would then apply.
    environment.remove("MAVEN_BASEDIR");
  }

  /** Runs Maven in a project, and fails with Maven's output unless it succeeds. */
  void maven(Path project, String... arguments) throws IOException, InterruptedException {
    List<String> command = mavenCommand();
    command.addAll(List.of(arguments));
    ProcessBuilder maven = new ProcessBuilder(command).directory(project.toFile());
    prepareForMaven(maven.environment());
    ChildProcess.run(maven, Duration.ofMinutes(10));
  }

  @Override
  public void close() throws IOException {
    for (Path directory : directories) {
      Folders.delete(directory);
    }
  }
}
