// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.client.ClientSession;
import io.quorate.model.Bytes;
import io.quorate.session.SessionLimits;
import org.junit.jupiter.api.Test;

class SessionOpenerTest {
  @Test
  void thePauseOfAnEarlierAttemptStartsNoFurtherOne() throws Exception {
    try (ScriptedServers servers = new ScriptedServers();
        PatientClient client = new PatientClient(servers.addresses())) {
      servers.setAll(ScriptedServers.Mode.SILENT);
      client.sender.servers().link(servers.addresses().get(0)).close();
      CountingOwner owner = new CountingOwner(new SessionOpener(client.sender, client.timer));
      CommandCall<String> call = new CommandCall<>(
          Bytes.EMPTY, Codec.utf8(), ClientCall.deadlineAfter(PatientClient.TIMEOUT));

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
