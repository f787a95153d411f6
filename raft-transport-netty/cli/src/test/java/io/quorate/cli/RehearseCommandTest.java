// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Journal;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RehearseCommandTest {
  @TempDir
  Path data;

  /** A journal whose results are too high for one command. */
  static final class Changed implements StateMachine<String, Long> {
    @Override
    public Long apply(Entry<String> entry) {
      return entry.index() + (entry.command().startsWith("second") ? 100 : 0);
    }
  }

  private Run rehearse(String... more) {
    List<String> args = new ArrayList<>(List.of(
        "rehearse",
        data.toString(),
        "--old",
        System.getProperty("java.class.path"),
        "--state-machine",
        Journal.class.getName(),
        "--codec",
        "Codec#utf8",
        "--jvm-option=-XX:TieredStopAtLevel=1"));
    args.addAll(List.of(more));
    return Run.of(args.toArray(String[]::new));
  }

  @Test
  void aDifferenceIsAProblemAndAWrongGroupIsAMistake() throws IOException {
    NodeId self = new NodeId("a");
    long index;
    try (var node = RaftNode.builder(new Journal(), Codec.utf8())
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .bootstrap(List.of(self))
        .start()) {
      node.propose("first").join();
      index = node.propose("second\n").join().index();
    }

    Run run = rehearse(
        "--new-state-machine", Changed.class.getName(), "--checkpoint-time", "1h", "--json");

    assertThat(run.code()).as("%s", run).isEqualTo(1);
    assertThat(run.out())
        .hasLineCount(1)
        .contains(
            "\"same\":false",
            "\"checkpoints\":" + index,
            "\"kind\":\"result\"",
            "\"index\":" + index,
            "\"command\":\"second?\"",
            "\"expected\":\"" + index + "\"",
            "\"actual\":\"" + (index + 100) + "\"");
    assertThat(rehearse("--group", "3").code()).isEqualTo(2);
    assertThat(rehearse("--checkpoints", "0").code()).isEqualTo(2);
  }

  @Test
  void aMistypedPathIsAMistake() {
    data = data.resolve("missing");

    assertThat(rehearse().code()).isEqualTo(2);
  }

  @Test
  void aDirectoryWithoutDataFailsAlsoInJson() {
    Run run = rehearse("--json");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).contains("\"error\":", "is neither a backup nor the data directory");
  }
}
