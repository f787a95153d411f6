// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import io.quorate.fixtures.ClassLocation;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sources of raft-core. Compiles them with mutants. */
final class Sources {
  private final Path module;

  /**
   * Finds the sources. raft-core, raft-testing and raft-checkers must be compiled.
   *
   * @param module directory of raft-core
   */
  Sources(Path module) {
    this.module = module;
  }

  /** Returns the correct text of the file that the mutant changes. */
  String original(Mutant mutant) throws IOException {
    return Files.readString(root().resolve(mutant.file()));
  }

  /** Returns all main sources of these modules and all scenarios, always in the same order. */
  List<Path> all() throws IOException {
    List<Path> all = new ArrayList<>();
    for (Path folder : List.of(
        root(),
        testTools().resolve("src/main/java"),
        checkers().resolve("src/main/java"),
        scenarios())) {
      try (var files = Files.walk(folder)) {
        files.filter(Files::isRegularFile).sorted().forEach(all::add);
      }
    }
    return all;
  }

  private Path root() {
    return module.resolve("src/main/java/io/quorate");
  }

  private Path testTools() {
    return module.resolve("testing");
  }

  private Path checkers() {
    return module.resolve("../raft-examples/checkers");
  }

  Path scenarios() {
    return module.resolve("src/test/resources/scenarios");
  }

  /** Returns the directory for compiled mutants and saved results. */
  Path target() {
    return module.resolve("target/mutants");
  }

  /** Returns the class path for a search: the classes of the three modules, and two libraries. */
  String classPath() {
    return String.join(
        File.pathSeparator,
        module.resolve("target/classes").toString(),
        testTools().resolve("target/classes").toString(),
        checkers().resolve("target/classes").toString(),
        ClassLocation.ofSlf4j().toString(),
        ClassLocation.of(Nullable.class).toString());
  }

  /** Returns what the unit tests of raft-core need in addition to {@link #classPath}. */
  String unitTests() {
    return Stream.concat(
            Stream.of(
                module.resolve("target/test-classes"),
                testTools().resolve("target/test-classes"),
                checkers().resolve("target/test-classes")),
            Stream.of(
                    "org.junit.jupiter.api.Test",
                    "org.junit.jupiter.engine.JupiterTestEngine",
                    "org.junit.jupiter.params.ParameterizedTest",
                    "org.junit.platform.commons.JUnitException",
                    "org.junit.platform.engine.TestEngine",
                    "org.junit.platform.launcher.Launcher",
                    "org.opentest4j.AssertionFailedError",
                    "org.assertj.core.api.Assertions",
                    "org.slf4j.simple.SimpleLogger",
                    "net.jqwik.api.Property",
                    "net.jqwik.engine.JqwikTestEngine")
                .map(ClassLocation::of))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /**
   * Compiles several mutants together. They must change different lines.
   *
   * @param into directory for the sources and classes
   * @return directory of the classes
   * @throws IOException if the compiler reports an error, which is the message of the exception
   */
  Path compile(List<Mutant> mutants, Path into) throws IOException {
    Path classes = Files.createDirectories(into.resolve("classes"));
    List<String> arguments = new ArrayList<>(List.of(
        "-nowarn",
        "-Xlint:none",
        "-proc:none",
        "-implicit:none",
        "-g",
        "-parameters",
        "-cp",
        classPath(),
        "-d",
        classes.toString()));
    for (Map.Entry<String, String> mutated : mutated(mutants).entrySet()) {
      Path source = into.resolve("sources/io/quorate").resolve(mutated.getKey());
      Files.createDirectories(source.getParent());
      Files.writeString(source, mutated.getValue());
      arguments.add(source.toString());
    }
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    StringWriter messages = new StringWriter();
    PrintWriter out = new PrintWriter(messages, true);
    if (javac.run(out, out, arguments.toArray(String[]::new)) != 0) {
      throw new IOException(messages.toString());
    }
    return classes;
  }

  private Map<String, String> mutated(List<Mutant> mutants) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    for (Mutant mutant : mutants) {
      String original = original(mutant);
      texts.compute(mutant.file(), (file, text) -> mutant.applyTo(text == null ? original : text));
    }
    return texts;
  }
}
