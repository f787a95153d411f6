// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server has completed the first of several pipelined commands, and the others are late. */
@Timeout(120)
class QueuedCommandsTest {
  private static final int LATE = 5;

  private final ScriptedServers servers = new ScriptedServers();

  QueuedCommandsTest() throws IOException {}

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  @DisplayName("a paused client copies only its oldest command if the deadlines are far away")
  void pausedClient() throws InterruptedException {
    assertThat(copiesAfter(1)).isEqualTo(1);
  }

  @Test
  @DisplayName("a client copies all commands to another server if the results have stopped")
  void stalledServer() throws InterruptedException {
    assertThat(copiesAfter(CallDispatcher.STALLED_SWEEPS)).isEqualTo(LATE);
  }

  /** Returns the number of commands that have a second attempt after so many late sweeps. */
  private long copiesAfter(int sweeps) throws InterruptedException {
    // Otherwise a slow handshake with the first server would move the client to another one.
    servers.b.leader = null;
    servers.c.leader = null;
    try (UntimedClient client = new UntimedClient(servers.addresses())) {
      client.propose("opens the session").join();
      servers.setAll(Mode.SLOW);
      // The callback sweeps, because the client would see a stall if this thread woke up late.
      CompletableFuture<?> swept = client.propose("first").thenRun(() -> {
        for (int i = 0; i < sweeps; i++) {
          client.sweepAfter(UntimedClient.TIMEOUT);
        }
      });
      List<CommandCall<String>> late = new ArrayList<>();
      for (int i = 0; i < LATE; i++) {
        CommandCall<String> call = new CommandCall<>(
            Bytes.utf8("late"), Codec.utf8(), ClientCall.deadlineAfter(Duration.ofDays(1)));
        late.add(call);
        var _ = client.start(call);
      }
      Await.until(() -> servers.a.held.size() == 1 + LATE);
      servers.a.next().answer(Outcome.DONE);
      swept.join();
      return client.ask(
          known -> late.stream().filter(call -> call.second != null).count());
    }
  }
}
