// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import static io.quorate.projects.InstalledBuild.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user's Maven project. It begins with the POM of the manual and with the quick start, in which
 * only the package and the ports differ from the source that the manual shows.
 */
final class Project {
  private static final Path QUICK_START =
      ROOT.resolve("raft-examples/src/main/java/io/quorate/examples/quickstart");
  private static final Path FILES = Path.of("src/test/resources");

  final Path directory;
  final List<String> addresses =
      Stream.generate(LoopbackPorts::reserveAddress).limit(3).toList();

  private final InstalledBuild build;
  private final Path sources;
  private String pom;

  Project(InstalledBuild build, Path directory) throws IOException {
    this.build = build;
    this.directory = directory;
    String manual = Files.readString(ROOT.resolve("docs/tutorial.md"));
    pom =
        manual.substring(manual.indexOf("<project "), manual.indexOf("</project>")) + "</project>";
    // The quick start needs no JSON, so it must run without that artifact.
    pom = pom.replaceFirst("<dependency>\\s*.*>raft-json<.*\\s*</dependency>", "");
    pom = replace(pom, "<artifactId>shop<", "<artifactId>counter<");
    assertThat(pom).doesNotContain("raft-json");
    sources = Files.createDirectories(directory.resolve("src/main/java/com/example"));
    Files.writeString(sources.resolve("Counter.java"), quickStart("Counter.java"));
    String server = quickStart("CounterServer.java");
    for (int i = 0; i < addresses.size(); i++) {
      server = replace(server, "127.0.0.1:710" + (i + 1), addresses.get(i));
    }
    Files.writeString(sources.resolve("CounterServer.java"), server);
  }

  private static String quickStart(String file) throws IOException {
    return replace(
        Files.readString(QUICK_START.resolve(file)),
        "package io.quorate.examples.quickstart;",
        "package com.example;");
  }

  private static String replace(String text, String part, String replacement) {
    assertThat(text).containsOnlyOnce(part);
    return text.replace(part, replacement);
  }

  /** Lists dependencies, each as {@code group:artifact:version}, before or after Quorate. */
  Project dependOn(Order order, String... coordinates) {
    String added = Stream.of(coordinates).map(Project::dependency).collect(Collectors.joining());
    pom = order == Order.QUORATE_FIRST
        ? replace(pom, "</dependencies>", added + "</dependencies>")
        : replace(pom, "<dependencies>", "<dependencies>" + added);
    return this;
  }

  private static String dependency(String coordinates) {
    String[] parts = coordinates.split(":", -1);
    return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
        .formatted(parts[0], parts[1], parts[2]);
  }

  /** Replaces the POM with that of a Spring Boot application. */
  Project useSpringBoot(String version) throws IOException {
    pom = Files.readString(FILES.resolve("spring-boot.xml"))
        .replace("@spring-boot@", version)
        .replace("@quorate@", InstalledBuild.BUILT_VERSION);
    return add("SpringMain.java");
  }

  /** Adds a source file from the resources of this test. */
  Project add(String file) throws IOException {
    Path folder = file.equals("module-info.java") ? directory.resolve("src/main/java") : sources;
    Files.copy(FILES.resolve(file), folder.resolve(file));
    return this;
  }

  /** Builds the jar, and copies its dependencies as the manual does. */
  void build() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("pom.xml"), build.withVersion(pom));
    build.maven(
        directory,
        "-Dmaven.test.skip",
        "-DincludeScope=runtime",
        "package",
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");
    assertThat(jars())
        .contains("raft-transport-netty-" + build.version + ".jar")
        .allMatch(name -> name.endsWith(".jar"), "a jar");
  }

  /** Returns the names of the jars that Maven has chosen. */
  List<String> jars() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("target/dependency"))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  /** Returns the arguments of {@code java} that start this class on the class path. */
  static List<String> onClassPath(String main) {
    return List.of(
        "-cp", "target/*" + File.pathSeparator + "target/dependency/*", "com.example." + main);
  }

  /** The place of Quorate among the dependencies. */
  enum Order {
    QUORATE_FIRST,
    QUORATE_LAST
  }
}
