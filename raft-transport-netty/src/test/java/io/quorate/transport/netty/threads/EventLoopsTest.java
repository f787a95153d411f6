// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.SelectStrategy;
import io.quorate.fixtures.Await;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The event loop on the line of Netty that the build has chosen. */
class EventLoopsTest {
  static Stream<Sockets> sockets() {
    return Stream.of(Sockets.BEST, Sockets.NIO).distinct();
  }

  @ParameterizedTest
  @MethodSource("sockets")
  void continuesAfterAnErrorBetweenTwoTasks(Sockets sockets) throws Exception {
    AtomicBoolean mustFail = new AtomicBoolean();
    CountDownLatch failed = new CountDownLatch(1);
    ActiveWaiting waiting = new ActiveWaiting();
    SelectStrategy failing = (selectNow, hasTasks) -> {
      if (mustFail.getAndSet(false)) {
        failed.countDown();
        throw new OutOfMemoryError("planned");
      }
      return waiting.calculateStrategy(selectNow, hasTasks);
    };
    EventLoopGroup group =
        EventLoops.single(sockets, new Threads.Factory("test"), failing, waiting::onWork);
    try {
      group.execute(() -> mustFail.set(true));
      assertThat(failed.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

      // A loop that ends still runs its last tasks, but it cancels those that are scheduled.
      assertThat(group
              .schedule(group::isShuttingDown, 1, TimeUnit.MILLISECONDS)
              .get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .isFalse();
    } finally {
      assertThat(group
              .shutdownGracefully(0, 10, TimeUnit.SECONDS)
              .await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .isTrue();
    }
  }

  @ParameterizedTest
  @MethodSource("sockets")
  void reportsTasksThatArriveWhileTheLoopSpins(Sockets sockets) throws Exception {
    AtomicBoolean spins = new AtomicBoolean(true);
    CountDownLatch isSpinning = new CountDownLatch(1);
    CountDownLatch reported = new CountDownLatch(1);
    SelectStrategy spinning = (selectNow, hasTasks) -> {
      if (hasTasks || !spins.get()) {
        return selectNow.get();
      }
      isSpinning.countDown();
      return SelectStrategy.CONTINUE;
    };
    EventLoopGroup group = EventLoops.single(sockets, new Threads.Factory("test"), spinning, () -> {
      if (isSpinning.getCount() == 0) {
        reported.countDown();
      }
    });
    try {
      group.execute(() -> {});
      assertThat(isSpinning.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      group.execute(() -> {});
      assertThat(reported.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    } finally {
      spins.set(false);
      assertThat(group
              .shutdownGracefully(0, 10, TimeUnit.SECONDS)
              .await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .isTrue();
    }
  }
}
