// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import io.quorate.transport.netty.route.ClientServers;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A command that has queued in the client reaches its server shortly before its deadline. */
@Timeout(120)
class LateAttemptTest {
  private static final Duration TIMEOUT = Duration.ofMillis(200);

  private final ScriptedServers servers = new ScriptedServers();
  private final NodeAddress leader = servers.addresses().get(0);
  private final UntimedClient client = new UntimedClient(servers.addresses());

  LateAttemptTest() throws IOException {}

  @AfterEach
  void close() {
    client.close();
    servers.close();
  }

  @Test
  @DisplayName("the client stays with a server that has completed a command during that wait")
  void staysWithBusyServer() {
    timeOutAfter(this::completeCommand);

    assertThat(client.ask(ClientServers::current)).isEqualTo(leader);
  }

  @Test
  @DisplayName("the client leaves a server that has completed nothing during the whole timeout")
  void leavesStalledServer() {
    timeOutAfter(() -> {});

    assertThat(client.ask(ClientServers::current)).isNotEqualTo(leader);
  }

  private void completeCommand() {
    servers.a.mode = Mode.ANSWERS;
    assertThat(client.propose("other").thenApply(Applied::result))
        .succeedsWithin(Await.LIMIT)
        .isEqualTo("a");
  }

  /** Lets a command wait during this action, and then time out at the leader. */
  private void timeOutAfter(Runnable meanwhile) {
    // The other servers must not send the client back to the leader.
    servers.all.forEach(server -> server.leader = null);
    boolean wasSent = false;
    while (!wasSent) { // On a busy machine, the deadline may pass first.
      completeCommand();
      CommandCall<String> call =
          new CommandCall<>(Bytes.utf8("late"), Codec.utf8(), ClientCall.deadlineAfter(TIMEOUT));
      meanwhile.run();
      servers.setAll(Mode.SLOW);
      assertThat(client.start(call)).failsWithin(Await.LIMIT);
      Await.until(() -> client.ask(known -> known.link(leader).isIdle()));
      wasSent = client.ask(known -> call.retries.isUnknown() || call.retries.isUnderWay());
    }
  }
}
