// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Query;
import io.quorate.ReadConsistency;
import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ExpectedMachine.StandingWatch;
import io.quorate.client.WatchTimeoutField;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.client.ScriptedServers.Held;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import io.quorate.transport.netty.client.ScriptedServers.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ParkedWatchesTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Codec<String> STANDING = new StandingWatch<>(Codec.utf8(), false);

  private final ScriptedServers servers = new ScriptedServers();
  private final UntimedClient client = new UntimedClient(servers.addresses());

  ParkedWatchesTest() throws IOException {
    servers.a.mode = Mode.SLOW;
  }

  @AfterEach
  void close() {
    client.close();
    servers.close();
  }

  private CompletableFuture<Optional<String>> watch(Duration timeout) {
    return watch(STANDING, timeout);
  }

  private CompletableFuture<Optional<String>> watch(Codec<String> answers, Duration timeout) {
    Ask ask = new Ask("name", ReadConsistency.LINEARIZABLE, Bytes.EMPTY);
    return client.start(new WatchCall<>(ask, answers, ClientCall.deadlineAfter(timeout)));
  }

  private static long secondsOf(Held held) {
    return requireNonNull(WatchTimeoutField.of(held.request())).toSeconds();
  }

  /** Returns the next request that waits, and passes the checks before it. */
  private static Held nextWait(Server server) throws InterruptedException {
    Held held = server.next();
    for (; secondsOf(held) == 0; held = server.next()) {
      held.answer(Outcome.DONE_WITH_NULL);
    }
    return held;
  }

  /** Lets the first request of a watch wait in vain, and returns its second one. */
  private Held secondRequest() throws InterruptedException {
    Held first = nextWait(servers.a);
    assertThat(secondsOf(first)).isEqualTo(2);
    first.answer(Outcome.DONE_WITH_NULL);
    return nextWait(servers.a);
  }

  @Test
  @DisplayName("the condition of an application runs every 2 s, because it may read a clock")
  void ofApplication() throws InterruptedException {
    var _ = watch(Codec.utf8(), HOUR);
    assertThat(secondsOf(secondRequest())).isEqualTo(2);
  }

  @Test
  @Tag("thorough")
  @DisplayName("an outage fails a standing watch long before its timeout, and no other watch")
  void outage() {
    servers.close();
    var ofApplication = watch(Codec.utf8(), HOUR);
    assertThatThrownBy(watch(HOUR)::get).hasCauseInstanceOf(UnavailableException.class);
    assertThat(ofApplication).isNotDone();
  }

  @Test
  @DisplayName("a watch waits for a minute, and stays with a server that passes the check")
  void stays() throws InterruptedException {
    var watch = watch(HOUR);
    secondRequest().answer(Outcome.DONE_WITH_NULL);
    Held parked = nextWait(servers.a);
    assertThat(secondsOf(parked)).isEqualTo(60);
    client.expireProof();
    Held check = servers.a.next();
    assertThat(secondsOf(check)).isZero();
    check.answer(Outcome.DONE_WITH_NULL);
    parked.answer(Outcome.DONE);
    assertThat(watch.join()).contains("a");
  }

  @Test
  @DisplayName("the last seconds of a watch are not parked, so an empty result has a recent read")
  void lastRequest() throws InterruptedException {
    var _ = watch(Duration.ofSeconds(40));
    assertThat(secondsOf(secondRequest())).isBetween(3L, 38L);
  }

  @Test
  @DisplayName("all watches leave a server that fails one check")
  void failedCheck() throws InterruptedException {
    var first = watch(HOUR);
    secondRequest();
    var second = watch(HOUR);
    secondRequest();
    client.expireProof();
    servers.a.next().answer(Outcome.TRY_AGAIN);
    assertThat(first.join()).contains("b");
    assertThat(second.join()).contains("b");
  }

  @Test
  @Tag("slow")
  @DisplayName("a watch leaves a server that is cut off, although that server answers stale reads")
  void cutOff() throws InterruptedException {
    var watch = watch(HOUR);
    secondRequest();
    servers.electSecond();
    Await.until(() -> {
      Ask stale = new Ask("name", ReadConsistency.LOCAL, Bytes.EMPTY);
      var _ = client.start(new QueryCall<>(stale, false, _ -> "", ClientCall.deadlineAfter(HOUR)));
      for (Held held = servers.a.held.poll(); held != null; held = servers.a.held.poll()) {
        if (WatchTimeoutField.of(held.request()) == null) {
          held.answer(Outcome.DONE);
        }
      }
      return watch.isDone();
    });
    assertThat(watch.join().orElseThrow()).isIn("b", "c");
  }

  @Test
  @Tag("thorough")
  @DisplayName("a watch leaves a silent server without any other call or timeout")
  void silent() throws InterruptedException {
    var watch = watch(HOUR);
    secondRequest();
    servers.a.mode = Mode.SILENT;
    servers.electSecond();
    assertThat(watch.join().orElseThrow()).isIn("b", "c");
  }

  @Test
  @DisplayName("a watch follows the client to another server")
  void follows() throws InterruptedException {
    var watch = watch(HOUR);
    secondRequest();
    var command = client.propose("x");
    servers.a.next().answer(Outcome.TRY_AGAIN);
    command.join();
    client.expireProof();
    assertThat(watch.join()).contains("b");
  }

  @Test
  @DisplayName("a watch does not hold up a new connection, and does not blame its server")
  void redial() throws InterruptedException {
    var watch = watch(HOUR);
    secondRequest();
    servers.a.mode = Mode.ANSWERS;
    boolean _ = client.ask(known -> {
      known.link(known.current()).redial(System.nanoTime() + HOUR.toNanos());
      return true;
    });
    assertThat(watch.join()).contains("a");
  }

  @Test
  @DisplayName("cancelled watches cannot pile up at a server")
  void bounded() throws InterruptedException {
    for (int i = 0; i <= ParkedWatches.MAX_PARKED; i++) {
      var watch = watch(HOUR);
      assertThat(secondsOf(secondRequest())).isEqualTo(i < ParkedWatches.MAX_PARKED ? 60 : 2);
      watch.cancel(false);
      client.expireProof();
    }
  }

  @Test
  @DisplayName("a cancelled watch frees its place at once")
  void cancelled() throws InterruptedException {
    servers.setAll(Mode.SLOW);
    try (var real = servers.client().build()) {
      var watch = real.watch(new Query<>("name", Codec.utf8(), STANDING), "", HOUR);
      secondRequest();
      watch.cancel(false);
      for (int i = 0; i < 2048; i++) {
        assertThat(real.watch(ScriptedServers.NAME, "", HOUR)).isNotDone();
      }
    }
  }
}
