// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.compatibility.launcher.ListedTests;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.Launcher;

/**
 * The {@link PublicTests} of the last two releases pass on today's jars, as each release has
 * compiled them.
 *
 * <p>The system property {@code quorate.modules} limits the run to some artifacts, and
 * {@code quorate.checkout} names a directory in which {@code .ci/build-release-tests} has filled a
 * folder for each release.
 */
@Tag("behaviour")
@Tag("thorough")
class BehaviourTest {
  private static final Duration LIMIT = Duration.ofMinutes(20);

  /** The tests of the transport demand these options of their build. */
  private static final String[] LEAK_DETECTION = {
    "-Dio.netty.leakDetection.level=paranoid",
    "-Dio.netty.customResourceLeakDetector=io.quorate.transport.netty.fixtures.RecordingLeakDetector"
  };

  @TempDir
  static Path scratch;

  private static final Map<ReleaseRow, ReleaseCheckout> CHECKOUTS = new LinkedHashMap<>();
  private static Jars launcher;

  @BeforeAll
  static void build() throws Exception {
    String finished = System.getProperty("quorate.checkout");
    List<ReleaseRow> all = ReleaseRow.all();
    for (ReleaseRow row : all.subList(all.size() - 2, all.size())) {
      Path root = (finished == null ? scratch : Path.of(finished)).resolve(row.name());
      if (finished == null) {
        Jars.runBuild(".ci/build-release-tests", row.commit(), root.toString());
      }
      CHECKOUTS.put(row, new ReleaseCheckout(root));
    }
    launcher = new Jars(
        "launcher",
        List.of(
            Jars.today().compile(ListedTests.class, scratch.resolve("launcher")),
            ReleaseCheckout.placeOf(Launcher.class)));
  }

  static List<Arguments> modules() throws IOException {
    String all = String.join(",", ApiTest.MODULES.keySet());
    List<Arguments> modules = new ArrayList<>();
    for (String module : System.getProperty("quorate.modules", all).split(",", -1)) {
      ApiTest.releasesWith(module).stream()
          .filter(CHECKOUTS::containsKey)
          .forEach(row -> modules.add(Arguments.of(module, row)));
    }
    return modules;
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("modules")
  void testsOfAReleasePass(String module, ReleaseRow row) throws Exception {
    ReleaseCheckout release = CHECKOUTS.get(row);
    WrongExpectations wrong = WrongExpectations.read(row);
    Set<String> selected =
        new PublicTests(release.tests(module), release.classPath(module), release.api()).select();
    assertThat(selected).as("the tests of %s that use only the API", module).isNotEmpty();
    Path list = Files.write(report(row, module, "selected"), selected);
    Path passed = report(row, module, "passed");
    Path failed = report(row, module, "failed");
    Path log = report(row, module, "log");

    ProcessBuilder jvm = Jvm.with(
            "-ea",
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
            "-Djqwik.tries.default=100",
            "-Djqwik.reporting.onlyfailures=true",
            "-Dfuzz.seconds=1",
            "-Dfuzz.first=1")
        .options(module.equals("raft-transport-netty") ? LEAK_DETECTION : new String[0])
        .classPath(release
            .upgradedClassPath(module)
            .with(release.tests(module))
            .before(launcher)
            .asOption())
        .running(ListedTests.class, list, passed, failed)
        .directory(release.directory(module).toFile());
    try (ChildProcess process = ChildProcess.start(jvm, log)) {
      assertThat(process.awaitExit(LIMIT)).as("the exit code; see %s", log).isZero();
    }

    Files.readAllLines(passed).forEach(selected::remove);
    Files.readAllLines(failed).forEach(selected::remove);
    Files.write(report(row, module, "skipped"), selected);
    assertThat(wrong.problems(module, Files.readAllLines(passed), Files.readAllLines(failed)))
        .as("see %s and docs/contribute/compatibility.md", log)
        .isEmpty();
  }

  /** Returns the place for a new file among the reports that CI keeps. */
  private static Path report(ReleaseRow row, String module, String kind) throws IOException {
    Path directory =
        Files.createDirectories(Path.of("target/surefire-reports/behaviour", row.name()));
    Path file = directory.resolve(module + "." + kind).toAbsolutePath();
    Files.deleteIfExists(file);
    return file;
  }
}
