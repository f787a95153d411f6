// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.structures.Site.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Asynchronous code closes its resources on the thread that has completed its last request. */
@Tag("slow")
class AsyncCloseTest {
  @AfterAll
  static void stopReactor() {
    Schedulers.shutdownNow();
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void aHandleIsReleasedAfterItsWrites(Place place) throws Exception {
    try (Site site = new Site(place)) {
      LockHandle handle = site.subject.leasedLock("a").withAutoRenewal().acquire();
      onLibraryThread(site, () -> {
        var _ = site.subject.map("m").withFence(handle.getFence()).setAsync("k", "v");
        handle.close();
        assertThat(handle.isHeld()).isFalse();
        handle.close();
      });

      Await.until(() -> !site.other.lock("a").isLocked());
      assertThat(site.other.map("m").get("k")).isEqualTo("v");
    }
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void aLostHandleThrowsOnlyOnOtherThreadsAndLeavesTheNextHolderAlone(Place place)
      throws Exception {
    try (Site site = new Site(place)) {
      LockHandle first = site.subject.leasedLock("a").acquire();
      site.other.leasedLock("a").release(first.getFence());
      LockHandle second = site.subject.leasedLock("a").acquire();
      site.other.leasedLock("a").release(second.getFence());
      LockHandle next = site.other.leasedLock("a").acquire();

      onLibraryThread(site, first::close);
      assertThatThrownBy(second::close).isInstanceOf(LockOwnershipLostException.class);
      assertThat(next.release()).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void candidatesRegistrationsAndSubscriptionsEnd(Place place) throws IOException {
    try (Site site = new Site(place)) {
      Candidate candidate = site.subject.election("e").campaign("me");
      Registration<String> registration = site.subject.map("m").register("me", "here");
      registration.whenReady().join();
      Await.until(candidate::isLeader);

      onLibraryThread(site, () -> {
        candidate.close();
        registration.close();
        Subscription subscription = site.subject.map("m").addListener("k", state -> {});
        subscription.close();
        assertThat(subscription.whenReady()).isCompletedExceptionally();
      });

      Await.until(() -> site.other.election("e").getLeader().isEmpty());
      Await.until(() -> site.other.map("m").get("me") == null);
    }
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void theRecipeForReactorReleasesAfterSuccessFailureAndCancellation(Place place)
      throws IOException {
    try (Site site = new Site(place)) {
      LeasedLock lock = site.subject.leasedLock("a").withAutoRenewal();
      AtomicCounter counter = site.subject.counter("c");
      FencedLock seen = site.other.lock("a");

      Mono<Long> counted = ReactiveLocks.withLock(
          lock, token -> Mono.fromFuture(counter.withFence(token).addAndGetAsync(1)));
      assertThat(counted.map(_ -> counter.get()).block(Await.LIMIT))
          .as("a later stage may block")
          .isOne();
      assertThat(seen.isLocked()).isFalse();

      Mono<?> failed = ReactiveLocks.withLock(lock, token -> Mono.error(new ArithmeticException()));
      assertThatThrownBy(() -> failed.block(Await.LIMIT)).isInstanceOf(ArithmeticException.class);
      assertThat(seen.isLocked()).isFalse();

      Mono<?> endless = ReactiveLocks.withLock(lock, token -> Mono.never());
      var holder = endless.subscribe();
      Await.until(seen::isLocked);
      var waiter = endless.subscribe();
      Await.until(() -> seen.getQueueLength() == 1);
      waiter.dispose();
      Await.until(() -> seen.getQueueLength() == 0);
      holder.dispose();
      Await.until(() -> !seen.isLocked());
    }
  }

  @Test
  void theManualShowsTheRecipeThatIsTested() throws IOException {
    String source =
        Files.readString(Path.of("src/test/java/io/quorate/structures/ReactiveLocks.java"));
    assertThat(Files.readString(Path.of("../../docs/use/locks.md")))
        .containsIgnoringWhitespaces(
            source.substring(source.indexOf("static <T>"), source.lastIndexOf('}')));
  }

  private static void onLibraryThread(Site site, Runnable action) {
    CompletableFuture<?> done = site.subject
        .map("signal")
        .watch("k", 0, Await.LIMIT)
        .thenRun(() -> {
          assertThatThrownBy(site.subject.counter("c")::get)
              .hasMessageContaining("might never end");
          action.run();
        });
    site.other.map("signal").set("k", "now");
    Await.until(done::isDone);
    done.join();
  }
}
