// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import io.quorate.spi.SpareCpu;
import io.quorate.spi.WaitTimes;

/**
 * The way in which the network thread waits. After each event and each task it looks for a moment
 * whether there is more to do, if that is worth it. Then it sleeps.
 */
final class ActiveWaiting implements SelectStrategy {
  private final WaitTimes waits = new WaitTimes();
  private boolean hasSlept;

  /** Notes that the thread has just done some work. */
  void onWork() {
    waits.end();
  }

  @Override
  public int calculateStrategy(IntSupplier selectNow, boolean hasTasks) throws Exception {
    if (hasTasks) {
      return selectNow.get();
    }
    if (hasSlept) {
      // Something has woken the thread.
      hasSlept = false;
      onWork();
    }
    waits.begin();
    if (!waits.isWorthLooking()) {
      hasSlept = true;
      return SELECT;
    }
    int ready = selectNow.get();
    if (ready > 0) {
      onWork();
      return ready;
    }
    SpareCpu.letOthersRun();
    return CONTINUE;
  }
}
