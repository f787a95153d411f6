// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientRequest.Propose;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.UrgentCommands;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionLimits;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.client.ScriptedServers.Held;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Urgent commands of a client whose only server holds all commands. They begin with "!". */
@Timeout(60)
@Tag("slow")
class UrgentLaneTest {
  private final ScriptedServers servers = new ScriptedServers(16);
  private final RaftClient<String, String> client = RaftClient.builder(
          "cluster", new Marking(), Codec.utf8())
      .servers(servers.addresses().get(0).toString())
      .timeout(Await.LIMIT)
      .maxInFlightBytes(24 << 20)
      .build();

  private static final class Marking implements Codec<String>, UrgentCommands {
    @Override
    public Bytes encode(String command) {
      return Bytes.utf8(command);
    }

    @Override
    public String decode(Bytes bytes) {
      return bytes.toUtf8();
    }

    @Override
    public boolean isUrgent(Bytes command) {
      return command.size() > 0 && command.asByteBuffer().get() == '!';
    }
  }

  UrgentLaneTest() throws IOException {
    servers.setAll(Mode.SLOW);
  }

  @AfterEach
  void close() {
    client.close();
    servers.close();
  }

  @Test
  @DisplayName("a client without a backlog needs no second session")
  void withoutBacklog() throws InterruptedException {
    SessionCommand ordinary = complete("x");
    assertThat(complete("!").session()).isEqualTo(ordinary.session());
  }

  @Test
  @DisplayName("an urgent command passes a window that one open command keeps from moving")
  void window() throws InterruptedException {
    var oldest = client.propose("oldest");
    SessionCommand held = commandOf(next("oldest"));
    servers.a.mode = Mode.ANSWERS;
    for (int i = 1; i < SessionLimits.CLIENTS.window(); i++) {
      var _ = client.propose("x");
    }
    Await.until(() -> servers.received() >= SessionLimits.CLIENTS.window());
    servers.a.mode = Mode.SLOW;

    assertThat(complete("!").session()).isNotEqualTo(held.session());
    assertThat(oldest).isNotDone();
  }

  @Test
  @DisplayName("an urgent command passes maxInFlightBytes, and a connection that is not read")
  void fullConnection() throws InterruptedException {
    for (int size = 1 << 20; size > 0; size /= 2) {
      while (!client.propose("x".repeat(size)).isDone()) {
        // The server stops reading at 16 MiB.
      }
    }
    assertThatThrownBy(client.propose("x")::join).hasCauseInstanceOf(OverloadedException.class);

    assertThat(complete("!first").sequence()).isEqualTo(1);

    var open = client.propose("!second");
    assertThat(commandOf(next("!second")).sequence()).isEqualTo(2);
    client.close();
    assertThatThrownBy(open::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName("a late request is a backlog only if answers occupy its connection")
  void lateRequest() throws InterruptedException {
    SessionCommand ordinary = complete("x");
    var late = client.query(ScriptedServers.NAME, "late");
    for (int i = 0; i < 64; i++) {
      var _ = client.query(ScriptedServers.NAME, "poll");
    }
    servers.a.next();
    int before = servers.a.statusRequests.get();
    // The client asks about a late request at most every 50 ms.
    Await.until(() -> servers.a.statusRequests.get() > before + 6);

    assertThat(complete("!outage").session()).isEqualTo(ordinary.session());

    // On a slow line, the status waits behind the answers.
    servers.a.mode = Mode.SILENT;
    var large = client.query(ScriptedServers.NAME, "large");
    Held asked = Await.value(
        servers.a::next,
        held -> held.request().action() instanceof Ask ask
            && ask.question().toUtf8().equals("large"));
    int answered = servers.a.statusRequests.get();
    Await.until(() -> servers.a.statusRequests.get() > answered);
    new Held(asked.request(), "x".repeat(16 << 10), asked.responder()).answer(Outcome.DONE);
    large.join();
    servers.a.mode = Mode.SLOW;

    assertThat(complete("!slow").session()).isNotEqualTo(ordinary.session());
    assertThat(late).isNotDone();
  }

  @Test
  @DisplayName("urgent commands leave a connection that has fallen silent")
  void silentConnection() throws InterruptedException {
    SessionCommand ordinary = complete("x");
    servers.a.mode = Mode.SILENT;
    int before = servers.a.statusRequests.get();
    var lost = client.propose("!lost");
    Await.until(() -> servers.a.statusRequests.get() > before);
    long silentAt = System.nanoTime();
    Await.until(() -> System.nanoTime() - silentAt > 250_000_000);
    servers.a.mode = Mode.SLOW;

    assertThat(complete("!next").session()).isNotEqualTo(ordinary.session());
    assertThat(lost).isNotDone();
  }

  @Test
  @DisplayName("waiting watches are no backlog")
  void watches() throws InterruptedException {
    SessionCommand ordinary = complete("x");
    for (int i = 0; i < 500; i++) {
      var _ = client.watch(ScriptedServers.NAME, "any", Await.LIMIT);
    }
    assertThat(complete("!").session()).isEqualTo(ordinary.session());
  }

  @Test
  @DisplayName("an urgent command takes the first connection if the server refuses a second one")
  void secondConnectionRefused() throws InterruptedException {
    SessionCommand ordinary = complete("x");
    List<RaftClient<String, String>> others = new ArrayList<>();
    try {
      // Clients get 12 of the 16 connections.
      for (int i = 0; i < 11; i++) {
        others.add(servers.client().shareThreadWith(client).build());
        var _ = others.get(i).propose("other " + i);
        next("other " + i).answer(Outcome.DONE);
      }
      var backlog = client.propose("x".repeat(100 << 10));

      assertThat(complete("!").session()).isEqualTo(ordinary.session());
      assertThat(backlog).isNotDone();
    } finally {
      others.forEach(RaftClient::close);
    }
  }

  private SessionCommand complete(String command) throws InterruptedException {
    CompletableFuture<Applied<String>> future = client.propose(command);
    Held held = next(command);
    held.answer(Outcome.DONE);
    assertThat(future.join().index()).isEqualTo(ScriptedServers.INDEX);
    return commandOf(held);
  }

  private Held next(String command) throws InterruptedException {
    while (true) {
      Held held = servers.a.next();
      if (held.request().action() instanceof Propose
          && commandOf(held).command().equals(Bytes.utf8(command))) {
        return held;
      }
    }
  }

  private static SessionCommand commandOf(Held held) {
    return ((Propose) held.request().action()).command();
  }
}
