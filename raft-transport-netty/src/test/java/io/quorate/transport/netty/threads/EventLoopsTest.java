// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.SelectStrategy;
import io.quorate.fixtures.Await;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The event loop with each kind of sockets. */
class EventLoopsTest {
  static Stream<Sockets> sockets() {
    return Stream.of(Sockets.BEST, Sockets.NIO).distinct();
  }

  @ParameterizedTest
  @MethodSource("sockets")
  void continuesAfterAnErrorBetweenTwoTasks(Sockets sockets) throws Exception {
    AtomicBoolean mustFail = new AtomicBoolean();
    CountDownLatch failed = new CountDownLatch(1);
    SelectStrategy failing = (selectNow, hasTasks) -> {
      if (mustFail.getAndSet(false)) {
        failed.countDown();
        throw new OutOfMemoryError("planned");
      }
      return hasTasks ? selectNow.get() : SelectStrategy.SELECT;
    };
    EventLoopGroup group = EventLoops.single(sockets, new Threads.Factory("test"), () -> failing);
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
  void looksAtItsSocketsWhileTasksFollowEachOther(Sockets sockets) throws Exception {
    AtomicInteger looks = new AtomicInteger();
    SelectStrategy counting = (selectNow, hasTasks) -> {
      looks.incrementAndGet();
      return hasTasks ? selectNow.get() : SelectStrategy.SELECT;
    };
    EventLoopGroup group = EventLoops.single(sockets, new Threads.Factory("test"), () -> counting);
    try {
      CountDownLatch left = new CountDownLatch(1_600);
      group.execute(new Runnable() {
        @Override
        public void run() {
          left.countDown();
          if (left.getCount() > 0) {
            group.execute(this);
          }
        }
      });

      assertThat(left.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(looks).hasValueGreaterThanOrEqualTo(100);
    } finally {
      assertThat(group
              .shutdownGracefully(0, 10, TimeUnit.SECONDS)
              .await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .isTrue();
    }
  }
}
