// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Frozen;
import io.quorate.fixtures.Jvm;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the directories that the two jars of preview 8 wrote, in which the scheduler is a
 * {@code JsonStateMachine}. Each has a snapshot with a running job, every kind of command in the
 * log after it, and the digest of an orderly stop.
 *
 * <p>A line of {@code answers.tsv} has the path, the key and the body of a request, and the answer
 * of preview 8. The first request lists the jobs, and the others are retries.
 */
@Tag("slow")
class StoredJobsTest {
  private final int port = LoopbackPorts.reserve();

  @ParameterizedTest
  @ValueSource(strings = {"jobs", "jobs-2"})
  void givesTheAnswersOfPreview8(String jar, @TempDir Path directory) throws Exception {
    Frozen.unzip(Path.of("src/test/resources/preview-8.zip"), directory);
    Path home = directory.resolve(jar);
    List<String> answers = Files.readAllLines(home.resolve("answers.tsv"));
    ProcessBuilder command = Jvm.quick()
        .running(List.of(
            "-jar",
            Path.of("target", jar + ".jar").toAbsolutePath().toString(),
            "--server.port=" + port,
            "--quorate.id=n1",
            "--quorate.cluster=jobs",
            "--quorate.data-directory=n1",
            "--quorate.seeds=n1=127.0.0.1:18471",
            "--quorate.transport.listen=" + LoopbackPorts.reserveAddress(),
            "--quorate.keys.keep=3650d"));
    try (ChildProcess server =
        ChildProcess.start(command.directory(home.toFile()), home.resolve("log"))) {
      Await.until(server::output, () -> Http.isReady(port));

      assertThat(answers).hasSize(11);
      for (String line : answers) {
        String[] parts = line.split("\t", -1);
        assertThat(send(parts[0], parts[2].isEmpty() ? null : parts[2], parts[1]))
            .isEqualTo(parts[3]);
      }
      String claim = "{\"queue\":\"mail\",\"worker\":\"w\",\"lease\":\"PT1H\"}";
      assertThat(send("/claim", claim, "first")).contains("payload logb");
      assertThat(send("/claim", claim, "second")).contains("payload snapshotb");
      assertThat(server.output()).doesNotContain("differ", "ERROR");
    }
  }

  private String send(String path, @Nullable String json, String key) throws InterruptedException {
    return requireNonNull(Http.tryOnce(port, path, json, key)).body();
  }
}
