// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Callbacks that wait must not hold up those of other components. On real threads. */
@Tag("slow")
class WaitingCallbacksTest {
  private static final int LISTENERS = 40;

  @ParameterizedTest
  @ValueSource(strings = {"join", "allOf", "shared", "watch"})
  void moreListenersThanThreadsCanWaitForAnotherListener(String how) throws Exception {
    try (Site site = new Site(Site.Place.EMBEDDED)) {
      ReplicatedMap<String> map = site.subject.map("m");
      CountDownLatch begun = new CountDownLatch(16);
      CountDownLatch ended = new CountDownLatch(LISTENERS);
      CompletableFuture<CompletableFuture<?>> shared = new CompletableFuture<>();
      for (int i = 0; i < LISTENERS; i++) {
        map.addListener("k" + i, state -> {
          begun.countDown();
          CompletableFuture<?> ofAnotherThread = shared.join();
          switch (how) {
            case "join" ->
              map.addPrefixListener("p", (key, _) -> {}).whenReady().join();
            case "allOf" ->
              CompletableFuture.allOf(map.addListener("p", _ -> {}).whenReady()).join();
            case "shared" -> ofAnotherThread.thenRun(() -> {}).join();
            default -> map.watch("written", 0, Duration.ofHours(1)).join();
          }
          ended.countDown();
        });
      }
      assertThat(opens(begun)).isTrue();
      shared.complete(map.addListener("last", state -> map.set("written", "v")).whenReady());
      assertThat(opens(ended)).isTrue();
    }
  }

  @Test
  void noStageOfAProcessLeaseWaitsForAnother() throws Exception {
    try (Site site = new Site(Site.Place.REMOTE)) {
      ProcessLease lease = site.subject.processLease();
      CountDownLatch told = new CountDownLatch(4);
      CompletableFuture<Void> polled = lease.whenLost();
      CompletableFuture<Void> mayEnd = new CompletableFuture<>();
      Runnable stage = () -> {
        polled.join();
        told.countDown();
        mayEnd.join();
      };
      for (int i = 0; i < 2; i++) {
        var _ = lease.whenLost().thenRun(stage);
        var _ =
            CompletableFuture.anyOf(lease.whenLost(), new CompletableFuture<>()).thenRun(stage);
      }
      var closing = Servers.Background.start(() -> {
        site.subject.close();
        return true;
      });
      try {
        assertThat(opens(told)).isTrue();
      } finally {
        mayEnd.complete(null);
      }
      assertThat(closing.get()).isTrue();
    }
  }

  private static boolean opens(CountDownLatch latch) throws InterruptedException {
    return latch.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }
}
