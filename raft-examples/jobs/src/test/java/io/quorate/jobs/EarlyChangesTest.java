// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.jobs.Command.Claim;
import io.quorate.jobs.Command.Submit;
import io.quorate.jobs.Job.Status;
import io.quorate.jobs.Question.Find;
import io.quorate.json.Caller;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalProblem;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rehearses the second release of a {@code JsonStateMachine} with one mistake, without names and
 * without samples. The resources in {@code plain} have the scheduler in that form.
 */
@Tag("slow")
class EarlyChangesTest {
  private static final Path PLAIN = Path.of("src/test/resources/plain");

  @TempDir
  static Path data;

  @TempDir
  Path build;

  /** Writes a log in which a lease expires, and the job waits a second for its next attempt. */
  @BeforeAll
  static void writeData() throws IOException {
    NodeId self = new NodeId("n1");
    var machine = Jobs.SERVICE.withIdempotencyKeys(Duration.ofHours(1)).newStateMachine();
    try (var node = machine
        .nodeBuilder()
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .bootstrap(List.of(self))
        .start()) {
      node.campaign();
      Caller<JobTable> jobs = machine.caller(node);
      long id = jobs.callOnce("a", new Submit("mail", "hello", 0, 2))
          .join()
          .orElseThrow()
          .id();
      jobs.call(new Claim("mail", "worker", Duration.ofMillis(1))).join();
      Await.until(
          node, () -> jobs.query(new Find(id)).join().orElseThrow().status() == Status.READY);
    }
  }

  private RehearsalProblem rehearse(String file, String right, String wrong) throws IOException {
    Path second = sources("release1", "release2");
    String source = Files.readString(second.resolve(file));
    assertThat(source).contains(right);
    Files.writeString(second.resolve(file), source.replace(right, wrong));

    RehearsalReport report = Rehearsal.of(data).run(release(sources("release1")), release(second));
    assertThat(report.problems()).as("%s", report).hasSize(1);
    return report.problems().get(0);
  }

  /** Returns a directory with the files of these releases, of which the last one wins. */
  private Path sources(String... releases) throws IOException {
    Path sources = Files.createTempDirectory(build, "sources");
    for (String release : releases) {
      for (Path file : list(PLAIN.resolve(release))) {
        Files.copy(file, sources.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return sources;
  }

  /** Returns the scheduler's jar with these sources in place of all but its main class. */
  private static Release release(Path sources) throws IOException {
    Stream<String> options = Stream.of(
        "-proc:none",
        "-parameters",
        "-cp",
        System.getProperty("java.class.path"),
        "-d",
        sources.toString());
    String[] arguments =
        Stream.concat(options, list(sources).stream().map(Path::toString)).toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
        .isZero();
    Path jar = Files.copy(Path.of("target/jobs.jar"), sources.resolve("jobs.jar"));
    try (FileSystem zip = FileSystems.newFileSystem(jar)) {
      Path classes = zip.getPath("BOOT-INF/classes/io/quorate/jobs");
      for (Path each : list(classes)) {
        if (!each.endsWith("JobsApplication.class")) {
          Files.delete(each);
        }
      }
      for (Path each : list(sources.resolve("io/quorate/jobs"))) {
        Files.copy(each, classes.resolve(each.getFileName().toString()));
      }
    }
    return Release.of(jar).jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  @Test
  void aNewFieldOfACommandWithoutItsCheck() throws IOException {
    RehearsalProblem problem = rehearse("Jobs.java", "submit.delay() != null", "false");

    assertThat(problem.kind()).isEqualTo(RehearsalProblem.NEW_COMMAND);
    assertThat(problem.reason()).startsWith("Submit.delay is new");
  }

  @Test
  void aNewFieldOfAKeyedCommandWithoutItsAnnotation() throws IOException {
    RehearsalProblem problem = rehearse("Command.java", "@OmitIfUnused", "");

    assertThat(problem.kind()).isEqualTo(RehearsalProblem.ENCODING);
    assertThat(problem.actual()).contains("\"delay\":null");
  }

  @Test
  void aNewKindOfCommandWithoutItsCheck() throws IOException {
    RehearsalProblem problem = rehearse("Jobs.java", "command instanceof Retry ||", "");

    assertThat(problem.kind()).isEqualTo(RehearsalProblem.NEW_COMMAND);
    assertThat(problem.reason()).startsWith("Retry is new");
  }

  @Test
  void aNewFieldOfTheStateThatATimerSets() throws IOException {
    RehearsalProblem problem = rehearse("Job.java", "retry, output, retries)", "retry, output, 1)");

    assertThat(problem.reason()).contains("cannot restore", "Unrecognized field \"retries\"");
  }

  @Test
  void aNewEnumConstantThatLastsForOneEntry() throws IOException {
    RehearsalProblem problem = rehearse("Job.java", "Status.DELAYED", "Status.SCHEDULED");

    assertThat(problem.reason())
        .startsWith("a timer is the cause")
        .contains("cannot restore", "\"SCHEDULED\"")
        .containsPattern("So the states differ at \\S+\\.status, which is \"DELAYED\"")
        .doesNotContain("REDACTED", "deterministic");
  }
}
