// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TypedRehearsalTest {
  static final class Visits {
    long count;

    static TypedStateMachine<Visits> machine() {
      return TypedService.of(Visits::new, Command.class, Question.class).newStateMachine();
    }
  }

  sealed interface Command extends TypedCommand<Visits, Long> {}

  sealed interface Question extends TypedQuery<Visits, Long> {}

  record Visit() implements Command {
    @Override
    public Long apply(Visits visits, CommandContext context) {
      return ++visits.count;
    }
  }

  record Count() implements Question {
    @Override
    public Long answer(Visits visits) {
      return visits.count;
    }
  }

  @Test
  void aReleaseNeedsNeitherACodecNorTheOptionalTransport(@TempDir Path data) throws IOException {
    NodeId self = NodeId.of("a");
    var machine = Visits.machine();
    try (var node = machine
        .nodeBuilder()
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .bootstrap(List.of(self))
        .start()) {
      node.campaign();
      machine.caller(node).call(new Visit()).join();
    }
    Release release = Release.of(Libraries.with(Visits.class.getName()))
        .stateMachine(Visits.class.getName() + "#machine")
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m");

    assertThat(Rehearsal.of(data).run(release).requireSame().commands()).isEqualTo(1);
  }
}
