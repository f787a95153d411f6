// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The health of servers that nobody has asked before. n1 leads at first. */
@Tag("slow")
class ReadinessTest {
  private static final List<NodeId> ALL = List.of(N1, N2, N3);

  private final MixedServers servers = new MixedServers();

  private void assertAllReady() {
    ALL.forEach(id -> assertThat(servers.node(id).health().waitsFor()).isEmpty());
  }

  @ParameterizedTest(name = "quiescent: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("leader, follower and witness are ready at the first question, also after a restart")
  void firstQuestion(boolean areQuiescent) {
    servers.areQuiescent = areQuiescent;
    servers.server(N3).isWitness = true;
    servers.form();
    assertAllReady();

    for (NodeId id : ALL) {
      servers.server(id).crash();
      servers.server(id).start();
      servers.pass(Duration.ofSeconds(6));
      assertAllReady();
    }
  }

  @Test
  @DisplayName("a quiet group repeats a failed snapshot until the finding ends, and no longer")
  void snapshotsRecover() {
    AtomicBoolean isFull = new AtomicBoolean(true);
    AtomicInteger attempts = new AtomicInteger();
    servers.server(N1).release = () -> new StateMachine<>() {
      @Override
      public Long apply(Entry<Long> entry) {
        return 0L;
      }

      @Override
      public Capture snapshot() {
        return out -> {
          attempts.incrementAndGet();
          if (isFull.get()) {
            throw new IOException("No space left on device");
          }
        };
      }

      @Override
      public void restore(InputStream in) {
        throw new UnsupportedOperationException("no test restores this state");
      }
    };
    servers.form();
    for (int i = 0; i < 2; i++) {
      servers.runUntil(servers.node(N1).snapshot()::isCompletedExceptionally);
    }
    servers.pass(Duration.ofSeconds(25));
    assertThat(servers.node(N1).health().findings())
        .extracting(Finding::kind)
        .containsExactly("snapshot-failed");

    isFull.set(false);
    servers.pass(Duration.ofSeconds(30));
    assertThat(servers.node(N1).health().findings()).extracting(Finding::kind).isEmpty();
    assertThat(attempts).hasValue(5);
  }

  @Test
  @DisplayName("a server that was long alone catches up unasked")
  void afterPartition() {
    servers.form();
    servers.cut(N3, N1);
    servers.pass(Duration.ofSeconds(15));
    servers.network.mend();
    servers.pass(Duration.ofSeconds(3));
    assertAllReady();
  }

  @Test
  @DisplayName("a server whose replay outlasts the request timeout is ready soon after its end")
  void afterLongReplay() {
    servers.form();
    servers.server(N3).crash();
    servers.server(N3).start();
    servers.server(N3).hang("apply", Duration.ofSeconds(25));
    servers.pass(Duration.ofSeconds(26));
    assertAllReady();
  }

  @ParameterizedTest(name = "quiescent: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a leader service that fails to start is tried again, with a finding meanwhile")
  void leaderService(boolean areQuiescent) {
    servers.areQuiescent = areQuiescent;
    servers.form();
    servers.pass(Duration.ofSeconds(3));
    AtomicBoolean isAway = new AtomicBoolean(true);
    AtomicInteger running = new AtomicInteger();
    servers.node(N1).whileLeader(leadership -> {
      if (isAway.get()) {
        throw new IllegalStateException("the database is away");
      }
      running.incrementAndGet();
      return running::decrementAndGet;
    });
    servers.pass(Duration.ofSeconds(20));
    assertThat(servers.node(N1).health().findings())
        .extracting(Finding::kind)
        .containsExactly("leader-service");
    assertThat(servers.node(N1).health().toString()).contains("the database is away");
    assertAllReady();

    isAway.set(false);
    servers.pass(Duration.ofSeconds(3));
    assertThat(running).hasValue(1);
    assertThat(servers.node(N1).health().findings()).extracting(Finding::kind).isEmpty();
  }
}
