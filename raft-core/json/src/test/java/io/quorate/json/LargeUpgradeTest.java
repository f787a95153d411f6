// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real server with a state whose digests are paced gets another release. */
class LargeUpgradeTest {
  private static final NodeId SELF = NodeId.of("n1");

  @TempDir
  Path data;

  static final class Till {
    String ballast = "";
    long sum;
    transient long fee;
  }

  sealed interface Command extends TypedCommand<Till, Long> {}

  sealed interface Question extends TypedQuery<Till, Long> {}

  record Grow() implements Command {
    @Override
    public Long apply(Till till, CommandContext context) {
      till.ballast = "x".repeat(4_100_000);
      return 0L;
    }
  }

  record Add(long pauseMillis) implements Command {
    @Override
    public Long apply(Till till, CommandContext context) {
      LockSupport.parkNanos(pauseMillis * 1_000_000);
      return till.sum += 10 - till.fee;
    }
  }

  record Sum() implements Question {
    @Override
    public Long answer(Till till) {
      return till.sum;
    }
  }

  private static TypedStateMachine<Till> release(long fee) {
    return TypedService.of(Till::new, Command.class, Question.class)
        .withSetup(till -> till.fee = fee)
        .newStateMachine();
  }

  private RaftNode.Builder<TypedCommand<Till, ?>, Bytes> server(TypedStateMachine<Till> machine) {
    return machine.nodeBuilder().transport(new MemoryNetwork().transport(SELF)).dataDirectory(data);
  }

  @ParameterizedTest(name = "fee {0}, busy at the stop: {1}")
  @CsvSource({"0,false", "1,false", "0,true", "1,true"})
  void onlyAReleaseThatRewritesHistoryStops(long fee, boolean isBusy) throws IOException {
    var old = release(0);
    try (var node = server(old).bootstrap(List.of(SELF)).start()) {
      var till = old.caller(node);
      till.call(new Grow()).join();
      node.read(old::digest).join(); // From now on, the digests are paced.
      node.snapshot().join();
      till.call(new Add(0)).join();
      if (isBusy) {
        var _ = till.call(new Add(300));
      }
    }

    var next = release(fee);
    try (var node = server(next).restart().start()) {
      Await.until(() -> node.health().ready() || node.status().stopReason() != null);
      if (fee == 0) {
        assertThat(next.caller(node).query(new Sum()).join()).isEqualTo(isBusy ? 20 : 10);
      } else {
        assertThat(node.status().stopReason()).contains("differs from that before the start");
      }
    }
  }
}
