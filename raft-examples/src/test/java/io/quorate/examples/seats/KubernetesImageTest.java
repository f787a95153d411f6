// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the image in {@code docs/operate/kubernetes.md} with the manifest. */
class KubernetesImageTest {
  @Test
  void requestsItsMemoryAndEndsWithoutIt() throws IOException {
    assertThat(Files.readString(Path.of("src/main/kubernetes/seats.yaml")))
        .contains("- -XX:+ExitOnOutOfMemoryError")
        .containsPattern("requests: \\{memory: (\\w+)}\\s+limits: \\{memory: \\1}");
  }

  @Test
  void usesTheAotCacheOfTheImage() throws IOException {
    assertThat(Files.readString(Path.of("../docs/operate/kubernetes.md")))
        .contains("-XX:+UseCompactObjectHeaders -XX:AOTCacheOutput=/app/seats.aot")
        .contains("-cp '/app/*' " + TrainingRun.class.getName());
    assertThat(Files.readString(Path.of("src/main/kubernetes/seats.yaml")))
        .contains("- -XX:+UseCompactObjectHeaders", "- -XX:AOTCache=/app/seats.aot", "- /app/*");
  }

  @Test
  @Tag("thorough")
  void theTrainingRunEndsAndLeavesNoData(@TempDir Path tls, @TempDir Path temporary)
      throws Exception {
    Certificates certificates = new Certificates();
    certificates.issue("n0", tls.resolve("n0"));
    certificates.issue("n1", tls.resolve("n1"));
    Jvm jvm = Jvm.quick("-Djava.io.tmpdir=" + temporary);

    ChildProcess.run(jvm.running(TrainingRun.class, tls.toString()), Await.LIMIT);

    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void runsAsOneUserThatIsNotRoot() throws IOException {
    String manifest = Files.readString(Path.of("src/main/kubernetes/seats.yaml"));
    String page = Files.readString(Path.of("../docs/operate/kubernetes.md"));
    List<String> ids = Pattern.compile("(?:runAsUser|runAsGroup|fsGroup|fs-group): \"?(\\d+)")
        .matcher(manifest)
        .results()
        .map(found -> found.group(1))
        .toList();

    assertThat(ids).hasSize(4).containsOnly(ids.get(0)).doesNotContain("0");
    assertThat(manifest).contains("runAsNonRoot: true", "readOnlyRootFilesystem: true");
    assertThat(page).contains("USER " + ids.get(0) + ":" + ids.get(0));
  }
}
