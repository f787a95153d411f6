// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
  private static final int CLIENTS = 300;

  /** Time for a handshake, in which the server can compute as many steps. */
  private static final int TIMEOUT = 100;

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private boolean rejects;
  private final HandshakeQueue queue = new HandshakeQueue(task -> {
    if (rejects) {
      throw new RejectedExecutionException();
    }
    tasks.add(task);
  });

  private final List<String> ran = new ArrayList<>();
  private int now;

  /** A client whose handshake has two steps, and which tries again after a timeout. */
  private final class Client {
    int deadline;
    boolean isConnected;

    void connectIfDue() {
      if (isConnected || now < deadline) {
        return;
      }
      int end = now + TIMEOUT;
      deadline = end;
      Executor steps = queue.forConnection(() -> now < end, false);
      steps.execute(() -> {
        now++;
        steps.execute(() -> isConnected |= now++ < end);
      });
    }
  }

  @Test
  @DisplayName("a fleet that needs several timeouts to connect wastes no work")
  void fleetConnects() {
    List<Client> clients = new ArrayList<>();
    while (clients.size() < CLIENTS) {
      clients.add(new Client());
    }

    while (now < 2 * CLIENTS) {
      clients.forEach(Client::connectIfDue);
      tasks.remove().run();
    }

    assertThat(clients.stream().filter(client -> client.isConnected).count()).isEqualTo(CLIENTS);
  }

  @Test
  @DisplayName("outgoing handshakes go first, then the newest, and no closed or rejected one")
  void order() {
    queue.forConnection(() -> true, true).execute(() -> ran.add("outgoing"));
    accept("old", true);
    accept("new", true);
    rejects = true;
    assertThatThrownBy(() -> accept("rejected", true))
        .isInstanceOf(RejectedExecutionException.class);
    rejects = false;
    accept("closed", false);

    tasks.forEach(Runnable::run);

    assertThat(ran).containsExactly("outgoing", "new", "old");
  }

  @Test
  @DisplayName("closed connections do not pile up while the threads are busy")
  void isBounded() {
    for (int i = 0; i < 1_000; i++) {
      accept("closed", false);
    }
    accept("open", true);

    assertThat(tasks).hasSize(1);
    tasks.remove().run();
    assertThat(ran).containsExactly("open");
  }

  private void accept(String name, boolean isOpen) {
    queue.forConnection(() -> isOpen, false).execute(() -> ran.add(name));
  }
}
