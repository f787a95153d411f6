// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.fixtures.Await;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.ScriptedServers.Held;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import io.quorate.transport.netty.route.ClientServers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client whose server is silent, cut off or slow. Time alone never moves its requests. */
@Timeout(60)
@Tag("slow")
class SilentServerTest {
  private final ScriptedServers servers = new ScriptedServers();
  private final UntimedClient client = new UntimedClient(servers.addresses());

  SilentServerTest() throws IOException {}

  @AfterEach
  void stop() {
    client.close();
    servers.close();
  }

  /** Sends a command that the first server holds, while the others know no leader. */
  private CompletableFuture<Applied<String>> proposeTo(Mode mode) {
    servers.b.leader = null;
    servers.c.leader = null;
    client.propose("opens the session").join();
    servers.all.forEach(server -> server.statusRequests.set(0));
    servers.setAll(Mode.SLOW);
    servers.a.mode = mode;
    return client.propose("x");
  }

  /** Checks that the client waits for an election, and then repeats the same command. */
  private void assertMoves(CompletableFuture<Applied<String>> command) throws InterruptedException {
    Held first = servers.a.next();
    Await.until(() -> servers.b.statusRequests.get() + servers.c.statusRequests.get() >= 3);
    assertThat(servers.b.held).as("requests before the election").isEmpty();
    servers.electSecond();
    Await.until(() -> !servers.b.held.isEmpty() || !servers.c.held.isEmpty());
    Held second = (servers.b.held.isEmpty() ? servers.c : servers.b).next();
    assertThat(second.request().action()).isEqualTo(first.request().action());
    second.answer(Outcome.DONE);
    assertThat(command.join().result()).isNotEqualTo("a");
  }

  @Test
  @DisplayName("the client asks the others about a silent server, and follows their election")
  void silent() throws InterruptedException {
    assertMoves(proposeTo(Mode.SILENT));
  }

  @Test
  @DisplayName("the client leaves a leader that answers, but has missed an election")
  void cutOff() throws InterruptedException {
    assertMoves(proposeTo(Mode.SLOW));
  }

  @Test
  @DisplayName("the client leaves a follower that knows the leader, but is not ready")
  void unready() throws InterruptedException {
    CompletableFuture<Applied<String>> command = proposeTo(Mode.SLOW);
    servers.a.leader = servers.b.id;
    servers.a.term = 2;
    servers.a.isReady = false;
    assertMoves(command);
  }

  @Test
  @DisplayName("the client opens its session elsewhere if its first server is silent")
  void silentFromStart() {
    servers.a.mode = Mode.SILENT;
    servers.electSecond();
    assertThat(client.propose("x").join().result()).isNotEqualTo("a");
  }

  @Test
  @DisplayName("a short timeout has a second attempt, and the slow server can still answer")
  void slow() throws InterruptedException {
    CompletableFuture<Applied<String>> command = proposeTo(Mode.SLOW);
    Held first = servers.a.next();
    client.sweepAfter(UntimedClient.TIMEOUT.dividedBy(2));
    Held second = servers.b.next();
    assertThat(second.request().action()).isEqualTo(first.request().action());
    second.answer(Outcome.SESSION_ENDED);
    first.answer(Outcome.DONE);
    assertThat(command.join().result()).isEqualTo("a");
    servers.a.mode = Mode.ANSWERS;
    assertThat(client.propose("y").join().result()).isEqualTo("a");
  }

  @Test
  @DisplayName("requests that fail together count once against a server")
  void failTogether() {
    NodeAddress address = NodeAddress.of("127.0.0.1:1");
    ClientServers known = new ClientServers(List.of(address), _ -> {
      throw new AssertionError();
    });
    long second = TimeUnit.SECONDS.toNanos(1);
    for (int i = 0; i < 7; i++) {
      known.onFailed(address, i);
    }
    assertThat(known.isAvoided(address, 4 * second)).isTrue();
    assertThat(known.isAvoided(address, 6 * second)).isFalse();

    known.onFailed(address, 6 * second);
    assertThat(known.isAvoided(address, 15 * second)).isTrue();
    assertThat(known.isAvoided(address, 17 * second)).isFalse();
  }
}
