// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.jobs.Command.Claim;
import io.quorate.jobs.Command.Submit;
import io.quorate.jobs.Job.Status;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalProblem;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import io.quorate.spring.JsonCodec;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses the jar of the second release with one mistake, without names and without samples. */
@Tag("slow")
class EarlyChangesTest {
  @TempDir
  static Path data;

  @TempDir
  Path build;

  /** Writes a log in which a lease expires, and the job waits a second for its next attempt. */
  @BeforeAll
  static void writeData() throws IOException {
    NodeId self = new NodeId("n1");
    Jobs jobs = new Jobs();
    try (var node = RaftNode.builder(jobs, JsonCodec.of(Command.class))
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .keys(Codec.of(result -> Bytes.EMPTY, bytes -> Optional.empty()), Duration.ofHours(1))
        .bootstrap(List.of(self))
        .start()) {
      node.campaign();
      long id = node.proposeOnce("a", new Submit("mail", "hello", 0, 2)).join().index();
      node.propose(new Claim("mail", "worker", Duration.ofMillis(1))).join();
      Await.until(
          node, () -> node.read(() -> jobs.find(id).orElseThrow().status()).join() == Status.READY);
    }
  }

  private static Release release(Path jar) {
    return Release.of(jar).jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
  }

  private RehearsalProblem rehearse(String file, String right, String wrong) throws IOException {
    RehearsalReport report = Rehearsal.of(data)
        .run(release(Path.of("target/jobs.jar")), release(jarWith(file, right, wrong)));
    assertThat(report.problems()).as("%s", report).hasSize(1);
    return report.problems().get(0);
  }

  private Path jarWith(String file, String right, String wrong) throws IOException {
    String source = Files.readString(Path.of("src/release2/java/io/quorate/jobs", file));
    assertThat(source).contains(right);
    Path changed = Files.writeString(build.resolve(file), source.replace(right, wrong));
    String classPath =
        "target/release2-classes" + File.pathSeparator + System.getProperty("java.class.path");
    String[] arguments = {
      "-proc:none", "-parameters", "-cp", classPath, "-d", build.toString(), changed.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
        .isZero();
    Path jar = Files.copy(Path.of("target/jobs-2.jar"), build.resolve("jobs-2.jar"));
    try (FileSystem zip = FileSystems.newFileSystem(jar);
        Stream<Path> classes = Files.list(build.resolve("io/quorate/jobs"))) {
      for (Path each : classes.toList()) {
        Path entry = zip.getPath("BOOT-INF/classes/io/quorate/jobs/" + each.getFileName());
        Files.copy(each, entry, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    return jar;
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
