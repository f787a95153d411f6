// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.netty.util.concurrent.Future;
import io.quorate.transport.netty.handshake.Dialer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A task that a link has planned at most once. Confined to the event loop. */
final class LinkTimer {
  private final Dialer dialer;
  private final Runnable task;
  private @Nullable Future<?> planned;

  LinkTimer(Dialer dialer, Runnable task) {
    this.dialer = dialer;
    this.task = task;
  }

  /**
   * Plans the task, unless it is planned. The time passes in two halves, so that after a pause of
   * this process the event loop first reads what has arrived.
   */
  void start(long millis) {
    if (planned == null) {
      after(millis / 2, () -> after(millis - millis / 2, task));
    }
  }

  void restart(long millis) {
    cancel();
    start(millis);
  }

  private void after(long millis, Runnable next) {
    Runnable step = () -> {
      planned = null;
      next.run();
    };
    if (!dialer.isClosing()) {
      planned = dialer.loop().schedule(step, millis, TimeUnit.MILLISECONDS);
    }
  }

  boolean isPlanned() {
    return planned != null;
  }

  void cancel() {
    if (planned != null) {
      planned.cancel(false);
      planned = null;
    }
  }
}
