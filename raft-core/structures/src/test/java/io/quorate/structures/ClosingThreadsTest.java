// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.structures.Servers.Background;
import io.quorate.structures.Site.Place;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A holder keeps its lock while other threads close its structures. */
@SuppressWarnings("LockNotBeforeTry") // Closing the site releases all locks.
class ClosingThreadsTest {
  @ParameterizedTest
  @EnumSource(Place.class)
  void anInterruptedCloseWaitsForTheHolderAndASecondOneDoesNot(Place place) throws Exception {
    try (Site site = new Site(place)) {
      long fence = site.subject.lock("a").lockAndGetFence();
      Background<Long> waiter = Background.start(site.subject.lock("a")::lockAndGetFence);
      Await.until(() -> site.other.lock("a").getQueueLength() == 1);
      Background<Boolean> first = Background.start(() -> {
        Thread.currentThread().interrupt();
        site.subject.close();
        return Thread.interrupted();
      });
      assertThatThrownBy(waiter::get).hasMessage("the Structures are closed");
      Background<Boolean> second = Background.start(() -> {
        site.subject.close();
        return Thread.interrupted();
      });
      assertThat(second.get()).isFalse();
      first.thread().interrupt();
      Await.until(() -> site.other.lock("a").getQueueLength() == 0);

      assertThat(site.subject.counter("c").withFence(fence).incrementAndGet()).isOne();
      assertThat(site.other.lock("a").tryLock()).isFalse();
      assertThat(first.task()).isNotDone();
      site.subject.lock("a").unlock();

      assertThat(first.get()).as("the interrupt is kept").isTrue();
      assertThatThrownBy(site.subject.counter("c")::get).hasMessage("the Structures are closed");
    }
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void aCloseInACallbackFreesOnlyTheLocksOfThatThread(Place place) throws Exception {
    try (Site site = new Site(place)) {
      long fence = site.subject.lock("a").lockAndGetFence();
      CompletableFuture<Boolean> isStillHeld = new CompletableFuture<>();
      site.subject.map("m").addListener("k", state -> {
        site.subject.lock("b").lock();
        site.subject.close();
        isStillHeld.complete(site.subject.lock("b").isLockedByCurrentThread());
      });
      Await.until(isStillHeld::isDone);
      assertThat(isStillHeld).isCompletedWithValue(false);
      Await.until(() -> !site.other.lock("b").isLocked());

      assertThat(site.subject.counter("c").withFence(fence).incrementAndGet()).isOne();
      site.subject.lock("a").unlock();
      Await.until(() -> site.subject.counter("c").getAsync().isCompletedExceptionally());
    }
  }
}
