// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.core.api.Input;
import io.quorate.runtime.worker.Workers;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The reports of one worker that wait for the next batch of a coalescing group's loop. After each
 * batch, the loop says whether they may.
 *
 * <p>A batch can make a report urgent while the worker queues it. So each side first writes its own
 * field and then reads the other one, and at least one of them has the loop run again.
 */
public final class DeferredInputs {
  /** An input that has not woken the loop. */
  public record Report(Input input, DeferredInputs source) implements LoopTask {
    /** Returns the input, which then does not count as queued. Called once, by the loop. */
    public Input take() {
      source.queued.decrementAndGet();
      return input;
    }
  }

  private static final long FORBIDDEN = -1;

  private final Workers.Worker<LoopTask> loop;
  private final AtomicInteger queued = new AtomicInteger();

  /** Time until which reports may wait. */
  private volatile long latest = FORBIDDEN;

  DeferredInputs(Workers.Worker<LoopTask> loop) {
    this.loop = loop;
  }

  /** Queues a report for the next batch. Returns false, and does nothing, if it must not wait. */
  public boolean putOff(Input report) {
    long until = latest;
    if (until == FORBIDDEN) {
      return false;
    }
    loop.postLazily(new Report(report, this), until);
    queued.incrementAndGet();
    if (latest == FORBIDDEN) {
      loop.post(new LoopTask.Wake());
    }
    return true;
  }

  /** Lets further reports wait until this time. Only the loop calls this. */
  public void allowUntil(long time) {
    if (latest != time) {
      latest = time;
    }
  }

  /** Lets no report wait any longer. Only the loop calls this. */
  public void forbid() {
    if (latest != FORBIDDEN) {
      latest = FORBIDDEN;
      if (queued.get() > 0) {
        loop.post(new LoopTask.Wake());
      }
    }
  }
}
