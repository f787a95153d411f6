// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TypedRehearsalTest {
  static final class Visits {
    long count;

    /** Its timer is due after the third visit, and fails in its second call. */
    static TypedStateMachine<Visits> withFailingTimer() {
      return TypedService.of(Visits::new, Command.class, Question.class)
          .withTimers(visits -> visits.count >= 3 ? Instant.EPOCH : null, (visits, _) -> {
            if (++visits.count > 4) {
              throw new IllegalStateException("a bad record");
            }
          })
          .newStateMachine();
    }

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

  private static RaftNode<TypedCommand<Visits, ?>, Bytes> start(
      TypedStateMachine<Visits> machine, Path data) throws IOException {
    NodeId self = NodeId.of("a");
    var node = machine
        .nodeBuilder()
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .config(Steady.ALONE)
        .bootstrap(List.of(self))
        .start();
    node.campaign();
    return node;
  }

  private static Release release(String method) {
    return Release.of(Libraries.with(Visits.class.getName()))
        .stateMachine(Visits.class.getName() + "#" + method)
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m");
  }

  @Test
  void aReleaseNeedsNeitherACodecNorTheOptionalTransport(@TempDir Path data) throws IOException {
    var machine = Visits.machine();
    try (var node = start(machine, data)) {
      machine.caller(node).call(new Visit()).join();
    }

    assertThat(Rehearsal.of(data).run(release("machine")).requireSame().commands())
        .isEqualTo(1);
  }

  @Test
  void aReplayLeavesOutATimerThatCountsAsFailed(@TempDir Path data) throws IOException {
    var machine = Visits.withFailingTimer();
    try (var node = start(machine, data)) {
      for (long count : List.of(1L, 2L, 3L, 5L, 6L)) {
        assertThat(machine.caller(node).call(new Visit()).join()).isEqualTo(count);
      }
    }

    assertThat(Rehearsal.of(data).run(release("withFailingTimer")).requireSame().commands())
        .isEqualTo(5);
  }
}
