// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replays and catch-ups of commands whose times lie far apart, in virtual time. */
@Tag("slow")
class OldEntriesTest {
  private static final int COMMANDS = 150;
  private static final int STORED_DIGESTS = 64;

  /** Digests of the last ten seconds, and of the beginning and the end. */
  private static final int RECENT_DIGESTS = 15;

  private static final class Sum implements StateMachine<Long, Long> {
    long ignored;
    long value;
    int digests;

    @Override
    public Long apply(Entry<Long> entry) {
      return value += entry.command() == ignored ? 0 : entry.command();
    }

    @Override
    public long digest() {
      digests++;
      return value + 1;
    }
  }

  private final MixedServers servers = new MixedServers();
  private final Sum restarted = new Sum();

  @BeforeEach
  void form() {
    List.of(N1, N2, N3).forEach(id -> servers.server(id).release = Sum::new);
    servers.form();
    servers.server(N2).release = () -> restarted;
  }

  private void trickle(int commands) {
    for (long command = 1; command <= commands; command++) {
      servers.await(servers.node(N1).propose(command));
      servers.pass(Duration.ofSeconds(1));
    }
  }

  private void start() {
    servers.server(N2).start();
    servers.pass(Duration.ofSeconds(3));
  }

  @Test
  @DisplayName("a replay takes the stored digests and few others")
  void replay() {
    trickle(COMMANDS);
    servers.server(N2).crash();
    start();
    assertThat(servers.isReady(N2)).isTrue();
    assertThat(restarted.digests).isBetween(STORED_DIGESTS, STORED_DIGESTS + RECENT_DIGESTS);
  }

  @Test
  @DisplayName("a catch-up takes few digests, and then each second has one again")
  void catchUp() {
    servers.server(N2).crash();
    trickle(40);
    start();
    assertThat(servers.isReady(N2)).isTrue();
    assertThat(restarted.digests).isLessThanOrEqualTo(RECENT_DIGESTS);

    restarted.digests = 0;
    trickle(6);
    assertThat(restarted.digests).isBetween(5, 6);
  }

  @Test
  @DisplayName("a server is marked as diverged for an old command, although no new one follows")
  void wrongCatchUp() {
    servers.server(N2).crash();
    trickle(10);
    servers.pass(Duration.ofSeconds(15));
    restarted.ignored = 5;
    start();
    assertThat(servers.node(N2).health().waitsFor()).contains("differs");
  }

  @Test
  @DisplayName("a server that applies only old entries is still compared")
  void staysBehind() {
    servers.server(N2).crash();
    trickle(40);
    restarted.ignored = 2;
    servers.server(N2).appliesSingly = true;
    servers.server(N2).start();
    servers.server(N2).slow("apply", Duration.ofMillis(300));
    servers.runUntil(() -> servers.node(N1).status().followers().stream()
        .anyMatch(follower -> follower.difference() != null));
    assertThat(restarted.value).as("the sum of the first commands").isLessThan(50);
  }

  @Test
  @DisplayName("the health shows the progress of a long replay")
  void progress() {
    for (int i = 0; i < COMMANDS; i++) {
      servers.await(servers.node(N1).propose(1L));
    }
    servers.server(N2).crash();
    servers.server(N2).appliesSingly = true;
    servers.server(N2).start();
    servers.server(N2).slow("apply", Duration.ofMillis(50));
    servers.pass(Duration.ofSeconds(1));
    long applied = servers.node(N2).status().lastApplied();
    long all = servers.node(N1).status().commitIndex();
    assertThat(applied).isPositive();
    assertThat(servers.node(N2).health().waitsFor())
        .endsWith("; it has applied " + applied + " of at least " + all + " entries");
    servers.runUntil(() -> servers.node(N2).health().ready());
  }
}
