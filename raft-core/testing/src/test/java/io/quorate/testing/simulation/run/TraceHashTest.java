// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.core.api.Effect;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.machine.CannotApplyException;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.text.Failures;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class TraceHashTest {
  private static final LogId LOG = new LogId(GroupId.FIRST, Fork.NONE);
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");

  record One(long number, String text) {}

  record Other(long number, String text) {}

  private static long hashOf(Object value) {
    TraceHash hash = new TraceHash();
    hash.mix(value);
    return hash.value();
  }

  private static Effect write(NodeId vote, String command) {
    LogEntry entry = new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8(command));
    return new Effect.Persist(1, new HardState(1, vote, 0), null, 0, List.of(entry), List.of());
  }

  @Test
  @DisplayName("the types, numbers and payloads of messages, writes and results count")
  void content() {
    assertThat(Stream.of(
                new TimeoutNow(LOG, A, B, 1),
                new ReadIndex(LOG, A, B, 1, 1, 0),
                new ReadIndex(LOG, A, B, 1, 2, 0),
                write(A, "x"),
                write(B, "x"),
                write(A, "y"),
                new Applied<>("x", 1, 1),
                new Applied<>("y", 1, 1))
            .map(TraceHashTest::hashOf))
        .doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("the outcome of a failed command does not name a class of the simulation")
  void outcomes() {
    assertThat(Failures.describe(new CannotApplyException(new NumberedCommand<>(7, 2, "x"))))
        .isEqualTo("a later release can apply command 7");
  }

  @Test
  @DisplayName("neither texts for people nor the names of classes count")
  void wording() {
    assertThat(hashOf(new One(1, "this"))).isEqualTo(hashOf(new Other(1, "that")));
    assertThat(hashOf(new AdminResponse(LOG, A, B, 1, 1, new AdminResponse.Declined("this"))))
        .isEqualTo(hashOf(new AdminResponse(LOG, A, B, 1, 1, new AdminResponse.Declined("that"))));
  }
}
