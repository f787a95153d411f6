// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.quorate.fixtures.Folders;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** The class path of Quorate and its dependencies, and the JDK, of today or of the last release. */
record Jars(String name, Path javaHome, List<Path> classPath) {
  static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();

  private static final Path RELEASES = REPOSITORY.resolve("docs/operate/upgrades.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\| `([0-9a-f]{7,})` \\|$");

  private static final Path OWN_JDK = Path.of(System.getProperty("java.home"));
  private static final Path GUARDS = Path.of("src/test/java/io/quorate/compatibility");

  /** The oldest Java on which the last release runs. */
  private static final String OLD_JAVA = "17";

  private static @Nullable Jars lastRelease;
  private static @Nullable Path programs;

  /** Returns the class path of this test, without the classes of the test itself. */
  static Jars today() {
    URL own = Jars.class.getProtectionDomain().getCodeSource().getLocation();
    Path tests = Path.of(URI.create(own.toString()));
    return new Jars(
        "today",
        OWN_JDK,
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath())
            .filter(entry -> Files.exists(entry) && !entry.equals(tests))
            .toList());
  }

  /**
   * Returns the jars of the last row in the table of releases, built by {@code .ci/build-release}.
   */
  static synchronized Jars lastRelease() throws IOException, InterruptedException {
    if (lastRelease == null) {
      MatchResult row =
          ROW.matcher(Files.readString(RELEASES)).results().reduce((a, b) -> b).orElseThrow();
      List<String> build = new ArrayList<>(List.of("bash", ".ci/build-release", row.group(2)));
      String mavenRepository = System.getProperty("localRepository"); // Surefire sets it.
      if (mavenRepository != null) {
        build.add("-Dmaven.repo.local=" + mavenRepository);
      }
      try (Stream<Path> files = Files.list(Path.of(inRepository(build).strip()))) {
        lastRelease = new Jars(
            row.group(1).replace(' ', '-'),
            oldJdk(),
            files.filter(file -> file.toString().endsWith(".jar")).sorted().toList());
      }
    }
    return lastRelease;
  }

  private static Path oldJdk() {
    String ofCi = System.getenv().getOrDefault("JAVA_HOME_" + OLD_JAVA + "_X64", "");
    String home = System.getProperty("quorate.oldJavaHome", ofCi);
    return home.isEmpty() ? OWN_JDK : Path.of(home).toAbsolutePath();
  }

  /** Runs a command at the top of the repository, and returns its standard output. */
  private static String inRepository(List<String> command)
      throws IOException, InterruptedException {
    Path errors = Files.createTempFile("quorate", ".log");
    try {
      Process process = new ProcessBuilder(command)
          .directory(REPOSITORY.toFile())
          .redirectError(errors.toFile())
          .start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(String.join(" ", command) + " has failed:\n"
            + new String(Files.readAllBytes(errors), UTF_8));
      }
      return output;
    } finally {
      Files.delete(errors);
    }
  }

  /** Returns these jars behind the guards' programs, which are compiled for the last release. */
  Jars withPrograms() throws IOException, InterruptedException {
    return new Jars(name, javaHome, List.of(programs())).before(this);
  }

  /** Returns these jars with others behind them, which supply the classes that these lack. */
  Jars before(Jars others) {
    return new Jars(
        name,
        javaHome,
        Stream.concat(classPath.stream(), others.classPath.stream()).toList());
  }

  /** Compiles the subpackages of this package once, and returns the directory of the classes. */
  private static synchronized Path programs() throws IOException, InterruptedException {
    if (programs == null) {
      Path classes = Files.createDirectories(Path.of("target/programs")).toAbsolutePath();
      Folders.delete(classes);
      try (Stream<Path> files = Files.walk(GUARDS)) {
        lastRelease()
            .compile(
                files
                    .filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !GUARDS.equals(file.getParent()))
                    .toList(),
                Files.createDirectory(classes));
      }
      programs = classes;
    }
    return programs;
  }

  private void compile(List<Path> sources, Path classes) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<String> options = List.of("--release", OLD_JAVA, "-proc:none", "-d", classes.toString());
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, UTF_8)) {
      manager.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
      var units = manager.getJavaFileObjectsFromPaths(sources);
      StringWriter errors = new StringWriter();
      if (!compiler.getTask(errors, manager, null, options, null, units).call()) {
        throw new AssertionError("the programs do not compile for " + name + " on Java " + OLD_JAVA
            + "; see docs/contribute/compatibility.md\n" + errors);
      }
    }
  }

  /** Returns the value for the option {@code -cp}. */
  String asOption() {
    return classPath.stream().map(Path::toString).collect(joining(File.pathSeparator));
  }

  @Override
  public String toString() {
    return name;
  }
}
