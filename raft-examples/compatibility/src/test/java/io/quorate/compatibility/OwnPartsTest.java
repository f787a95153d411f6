// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.parts.OwnCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Today's code gives a user's transport and log storage only what preview 2 gave them. */
@Tag("nightly")
class OwnPartsTest {
  @ParameterizedTest
  @ValueSource(strings = {"RaftNode", "RaftServer"})
  @DisplayName("a transport and a storage compiled against preview 2 run a cluster")
  void runCluster(String host, @TempDir(cleanup = ON_SUCCESS) Path directory) throws Exception {
    Path classes = Jars.of(ReleaseRow.named("preview-2"))
        .compile(OwnCluster.class, directory.resolve("classes"));

    String output = Program.run(
        "cluster",
        Jars.today().with(classes),
        directory,
        List.of(OwnCluster.class.getName(), host));

    assertThat(output.lines())
        .as("see docs/compatibility.md")
        .contains(
            "unknown: []",
            "failure: true",
            "n2: aaabbbccc [n2, n3, n4]",
            "n3: aaabbbccc [n2, n3, n4]",
            "n4: aaabbbccc [n2, n3, n4]");
    assertThat(output.split("\\s", -1))
        .as("messages that the scenario has used")
        .contains("SeedReport", "Propose", "ReadIndex", "SnapshotChunk", "TimeoutNow");
  }
}
