// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.FrozenDigest;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StateSize;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The digests of a state that is too large for one in each second. */
class LargeStateTest {
  private static final TypedService<Heap> SERVICE =
      TypedService.of(Heap::new, Command.class, Question.class);

  static final class Heap {
    String ballast = "";
    long count;

    transient boolean isFaulty;
  }

  sealed interface Command extends TypedCommand<Heap, Long> {}

  record Grow() implements Command {
    @Override
    public Long apply(Heap heap, CommandContext context) {
      heap.ballast = "x".repeat(4_100_000);
      return 0L;
    }
  }

  record Count() implements Command {
    @Override
    public Long apply(Heap heap, CommandContext context) {
      heap.count += heap.isFaulty ? 2 : 1;
      return heap.count;
    }
  }

  sealed interface Question extends TypedQuery<Heap, Long> {}

  record Plant() implements Question {
    @Override
    public Long answer(Heap heap) {
      heap.isFaulty = true;
      return heap.count;
    }
  }

  /** Notes the digests, and hides the state machine from the test tools. */
  private static final class Server extends StateMachineHooks
      implements StateMachine<TypedCommand<Heap, ?>, Bytes> {
    final TypedStateMachine<Heap> machine = SERVICE.newStateMachine();
    final Set<Long> digests = new HashSet<>();

    @Override
    public Bytes apply(Entry<TypedCommand<Heap, ?>> entry) {
      return machine.apply(entry);
    }

    @Override
    public long digest() {
      return noted(machine.digest());
    }

    private long noted(long digest) {
      StateSize.of(machine).reportFor(this);
      digests.add(digest);
      return digest;
    }

    @Override
    protected FrozenDigest digestLater() {
      FrozenDigest frozen = digestLater(machine);
      return new FrozenDigest() {
        @Override
        public long getAsLong() {
          return noted(frozen.getAsLong());
        }

        @Override
        public void close() {
          frozen.close();
        }
      };
    }

    @Override
    public Capture snapshot() {
      return machine.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      machine.restore(in);
    }
  }

  private final TestCluster<TypedCommand<Heap, ?>, Bytes, Server> cluster =
      TestCluster.start(3, 7, Server::new, SERVICE.commandCodec());
  private final NodeId leader = cluster.leader();
  private final NodeId follower =
      cluster.servers().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();

  LargeStateTest() {
    cluster.propose(new Grow());
    cluster.advance(Duration.ofSeconds(3));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void count(int commands, long pauseMillis) {
    for (int i = 0; i < commands; i++) {
      cluster.propose(new Count());
      cluster.advance(Duration.ofMillis(pauseMillis));
    }
  }

  private boolean isReported() {
    return cluster.node(leader).status().followers().stream()
        .anyMatch(each -> each.difference() != null);
  }

  private void plant() {
    assertThat(isReported()).isFalse();
    cluster.stateMachine(follower).machine.answer(new Plant());
  }

  @Test
  void allServersTakeTheSameFewDigests() {
    Set<Long> digests = cluster.stateMachine(leader).digests;
    for (long pauseMillis : List.of(250L, 1200L, 2000L)) {
      int before = digests.size();
      count((int) (90_000 / pauseMillis), pauseMillis);
      assertThat(digests.size() - before).isBetween(2, 4);
    }
    assertThat(cluster.stateMachine(follower).digests).isEqualTo(digests);
    assertThat(isReported()).isFalse();
  }

  @Test
  void aDivergenceUnderLoadIsReported() {
    count(20, 250);
    plant();
    count(140, 250);
    assertThat(isReported()).isTrue();
  }

  @Test
  void theLastChangeOfAnIdleClusterIsCompared() {
    count(5, 250);
    plant();
    count(1, 35_000);
    assertThat(isReported()).isTrue();
    long last = cluster.node(leader).status().commitIndex();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(cluster.node(leader).status().commitIndex()).isEqualTo(last);
  }

  @Test
  void aRestartRaisesNoAlarmAndHidesNone() {
    count(10, 1500);
    cluster.await(cluster.node(follower).snapshot());
    count(30, 1500);
    cluster.crash(follower);
    cluster.restart(follower);
    count(30, 1500);
    assertThat(cluster.node(follower).health().ready()).isTrue();
    plant();
    count(1, 35_000);
    assertThat(isReported()).isTrue();
  }

  @Test
  void aServerThatCatchesUpDifferentlyInAnIdleClusterIsReported() {
    cluster.crash(follower);
    count(3, 1500);
    cluster.advance(Duration.ofMinutes(1));
    cluster.restart(follower);
    plant();
    cluster.advance(Duration.ofSeconds(5));
    assertThat(isReported()).isTrue();
  }
}
