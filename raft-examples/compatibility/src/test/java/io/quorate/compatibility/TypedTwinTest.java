// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The random programs of {@code Depot} in {@code raft-json} have the same effects today as in the
 * last release, which runs in a second class loader. The system property {@code depot.seeds} sets
 * the size, and {@code depot.first} the first seed.
 */
class TypedTwinTest {
  private static final int COMMANDS = 150;
  private static final Path DEPOT =
      Jars.REPOSITORY.resolve("raft-core/json/src/test/java/io/quorate/json");

  private static URLClassLoader release;
  private static URLClassLoader current;

  @BeforeAll
  static void compile(@TempDir Path classes) throws Exception {
    Stream<String> options = Stream.of(
        "-proc:none", "-d", classes.toString(), "-cp", Jars.lastRelease().asOption());
    Stream<String> sources = Stream.of(
            DEPOT.resolve("Depot.java"),
            DEPOT.resolve("Yard.java"),
            DEPOT.resolve("Color.java"),
            Path.of("src/test/resources/depot/DepotDriver.java"))
        .map(Path::toString);
    var errors = new ByteArrayOutputStream();
    int code = ToolProvider.getSystemJavaCompiler()
        .run(null, null, errors, Stream.concat(options, sources).toArray(String[]::new));
    assertThat(code).as("%s", errors).isZero();
    release = loaderOf(classes, Jars.lastRelease());
    current = loaderOf(classes, Jars.today());
  }

  private static URLClassLoader loaderOf(Path classes, Jars jars) throws IOException {
    List<URL> urls = new ArrayList<>(List.of(classes.toUri().toURL()));
    for (Path each : jars.classPath()) {
      urls.add(each.toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  @AfterAll
  static void close() throws IOException {
    release.close();
    current.close();
  }

  static LongStream seeds() {
    long first = Long.getLong("depot.first", 0);
    return LongStream.range(first, first + Long.getLong("depot.seeds", 8));
  }

  @SuppressWarnings("unchecked")
  private static BinaryOperator<String> replica(ClassLoader loader, long seed) throws Exception {
    return (BinaryOperator<String>) loader
        .loadClass("io.quorate.json.DepotDriver")
        .getConstructor(String.class)
        .newInstance(seed % 4 == 3 ? "ALLOW" : "WARN");
  }

  private static boolean hasFailed(String outcome) {
    return outcome.startsWith("failed: ");
  }

  /** A replay skips the commands that have failed, and the release stops at a failed timer. */
  @ParameterizedTest
  @MethodSource("seeds")
  void theReleaseReplaysALogThatStrictChecksHaveAccepted(long seed) throws Exception {
    Random random = new Random(seed);
    BinaryOperator<String> old = replica(release, seed);
    BinaryOperator<String> today = replica(current, seed);
    for (int i = 0; i < COMMANDS && !hasFailed(today.apply("tick", "")); i++) {
      String where = "seed " + seed + ", command " + i;
      String command = Long.toString(random.nextLong());
      assertThat(old.apply("tick", "")).as(where).isEmpty();
      String outcome = today.apply("run", command);
      if (!hasFailed(outcome)) {
        assertThat(old.apply("run", command)).as(where).isEqualTo(outcome);
      }
      assertThat(today.apply("look", "true")).as(where).isEqualTo(old.apply("look", "false"));
      // With that choice, a view stays live although a restore copies it.
      if (random.nextInt(20) == 0 && seed % 4 != 3) {
        assertThat(old.apply("restore", today.apply("snapshot", ""))).as(where).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void withoutStrictChecksEachCallDoesWhatTheReleaseDoes(long seed) throws Exception {
    Random random = new Random(seed);
    BinaryOperator<String> old = replica(release, seed);
    BinaryOperator<String> today = replica(current, seed);
    assertThat(today.apply("replay", "")).isEmpty();
    for (int i = 0; i < COMMANDS && !hasFailed(old.apply("tick", "")); i++) {
      String where = "seed " + seed + ", command " + i;
      String command = Long.toString(random.nextLong());
      assertThat(today.apply("tick", "")).as(where).isEmpty();
      String outcome = today.apply("run", command);
      if (!old.apply("draw", command).equals("ERROR")) { // The release stops at an error.
        String expected = old.apply("run", command);
        assertThat(hasFailed(outcome) ? "failed" : outcome)
            .as("%s: %s, and in the release %s", where, outcome, expected)
            .isEqualTo(hasFailed(expected) ? "failed" : expected);
      }
      assertThat(today.apply("look", "false")).as(where).isEqualTo(old.apply("look", "false"));
    }
  }
}
