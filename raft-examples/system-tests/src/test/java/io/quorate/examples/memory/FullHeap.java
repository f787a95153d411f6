// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import io.quorate.concurrent.RequestFuture;
import io.quorate.transport.netty.threads.NetworkThread;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Really fills the heap of a new JVM. The code that handles this runs for the first time, so the
 * JVM needs memory to link it.
 */
final class FullHeap {
  private static volatile Object[] ballast;
  private static volatile boolean isWaiting;

  private FullHeap() {}

  /** Takes "pause" or "network". */
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("pause")) {
      pause();
    } else {
      network();
    }
  }

  private static void pause() {
    new RequestFuture<>(() -> false).complete(null);
    fill();
    try {
      RequestFuture.awaitMemory();
    } finally {
      ballast = null;
    }
  }

  /** Netty cannot log the failure of the task, so an error escapes from its loop. */
  private static void network() throws Exception {
    NetworkThread network = new NetworkThread("network");
    Thread thread = network.loop().submit(Thread::currentThread).get();
    CountDownLatch ran = new CountDownLatch(1);
    Error failure = new OutOfMemoryError();
    network.loop().execute(() -> {
      network.loop().execute(() -> {
        ballast = null;
        ran.countDown();
      });
      while (!isWaiting) {
        Thread.onSpinWait(); // The main thread may still need memory.
      }
      fill();
      throw failure;
    });
    while (ran.getCount() > 0 && thread.isAlive()) {
      thread.join(1);
      isWaiting = true;
    }
    ballast = null;
    network.loop().submit(() -> {}).get(20, TimeUnit.SECONDS);
    network.shutdown();
  }

  private static void fill() {
    for (int size = 1 << 16; size > 0; size /= 2) {
      try {
        while (true) {
          Object[] next = new Object[size];
          next[0] = ballast;
          ballast = next;
        }
      } catch (OutOfMemoryError _) {
        // A smaller array may still fit.
      }
    }
  }
}
