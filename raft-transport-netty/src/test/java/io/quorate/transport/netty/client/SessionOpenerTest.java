// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.ReadConsistency;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientSession;
import io.quorate.client.ExpectedMachine;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.session.SessionLimits;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SessionOpenerTest {
  @Test
  void thePauseOfAnEarlierAttemptStartsNoFurtherOne() throws Exception {
    try (ScriptedServers servers = new ScriptedServers();
        UntimedClient client = new UntimedClient(servers.addresses())) {
      servers.setAll(ScriptedServers.Mode.SILENT);
      client.sender.servers().link(servers.addresses().get(0)).close();
      CountingOwner owner = new CountingOwner(new SessionOpener(client.sender, client.timer));
      CommandCall<String> call = new CommandCall<>(
          Bytes.EMPTY, Codec.utf8(), ClientCall.deadlineAfter(UntimedClient.TIMEOUT));

      Runnable twoAttempts = () -> {
        owner.session.add(call); // fails at once on the closed link, and plans a short pause
        owner.session.openAgain(); // as a sweep does after a long pause of the process
      };
      client.network.loop().submit(twoAttempts).get();

      // The loop runs its timers in order, so this one follows the pause.
      var attempts = client.network.loop().schedule(() -> owner.attempts, 250, MILLISECONDS);
      assertThat(attempts.get()).isEqualTo(2);
    }
  }

  @Test
  @Tag("slow")
  void anAnsweredProbeKeepsNoClientWithAServerThatOpensNoSession() throws Exception {
    var probe = new ClientRequest.Ask("probe", ReadConsistency.LOCAL, Bytes.EMPTY);
    var results = new ExpectedMachine<>(Codec.utf8(), probe, "runs another state machine");
    try (ScriptedServers servers = new ScriptedServers();
        var client = RaftClient.builder("cluster", Codec.utf8(), results)
            .servers(servers.addresses().stream().map(NodeAddress::toString).toList())
            .onlyGivenServers(true)
            .build()) {
      servers.a.mode = ScriptedServers.Mode.NO_SESSIONS;

      assertThat(client.propose("x", Await.LIMIT).join().result()).isNotEqualTo("a");
      assertThat(servers.a.sessionRequests).hasValueLessThanOrEqualTo(1);
    }
  }

  private static final class CountingOwner implements ClientSession.Owner<CommandCall<?>> {
    final ClientSession<CommandCall<?>> session = new ClientSession<>(SessionLimits.CLIENTS, this);
    final SessionOpener opener;
    int attempts;

    CountingOwner(SessionOpener opener) {
      this.opener = opener;
    }

    @Override
    public void open() {
      attempts++;
      opener.open(session);
    }

    @Override
    public void send(CommandCall<?> call) {}

    @Override
    public long now() {
      return System.nanoTime();
    }

    @Override
    public void giveUp(CommandCall<?> call) {}
  }
}
