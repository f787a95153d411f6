// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.structures.Servers.Background;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Waits for a lock that end without it, on real threads. */
@SuppressWarnings("LockNotBeforeTry") // No test leaves anything behind.
@Tag("slow")
class GivingUpTest {
  @Test
  void aTryWithoutTimeDoesNotWaitForTheTimeoutOfItsRequest() throws Exception {
    VirtualProcess process = new VirtualProcess();
    process.latency = Duration.ofDays(1);
    FencedLock lock = process.structures.lock("a");
    assertThat(Background.start(() -> lock.tryLock(0, SECONDS)).get()).isFalse();
  }

  @Test
  void aTryWithoutTimeReturnsFalseWithoutAServer() throws Exception {
    try (Site site = new Site(Site.Place.REMOTE)) {
      site.server.close();
      assertThat(site.subject.lock("a").tryLock(0, SECONDS)).isFalse();
    }
  }

  /** A pause of the machine can outlast the timeout of one waiter, but hardly that of many. */
  @ParameterizedTest
  @EnumSource(Site.Place.class)
  void anInterruptedWaiterHasLeftTheQueue(Site.Place place) throws Exception {
    try (Site site = new Site(place)) {
      site.other.lock("a").lock();
      FencedLock lock = site.subject.lock("a");
      int stillQueued = 0;
      for (int round = 0; round < 30; round++) {
        Background<Integer> waiter = Background.start(() -> {
          assertThatThrownBy(lock::lockInterruptibly).isInstanceOf(InterruptedException.class);
          return site.server.lock("a").getQueueLength();
        });
        Await.until(() -> lock.getQueueLength() == 1);
        waiter.thread().interrupt();
        stillQueued += waiter.get();
        Await.until(() -> lock.getQueueLength() == 0);
      }
      assertThat(stillQueued).isLessThanOrEqualTo(1);
    }
  }
}
