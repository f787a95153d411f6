// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

import io.quorate.runtime.worker.FairQueue;
import java.util.function.LongSupplier;

/**
 * A few threads that the workers of one name share, in the order of the product's
 * {@link FairQueue}. A turn has all its effects when it begins, and then keeps its thread for the
 * time that its calls have spent.
 */
final class SimulatedPool {
  /** A worker that needs a thread. */
  interface Member {
    FairQueue.Place<Member> place();

    /** Handles tasks, and returns the time that this has taken on the clock of the server. */
    long takeTurn();

    /** Called when that time has passed. The worker may ask for its next turn at once. */
    void onTurnEnded();
  }

  private final VirtualTime time;
  private final Clock clock;
  private final LongSupplier heldUpUntil;
  private final FairQueue<Member> queue = new FairQueue<>();
  private int freeThreads;

  /**
   * Creates idle threads.
   *
   * @param heldUpUntil returns the virtual time before which no turn begins
   */
  SimulatedPool(VirtualTime time, Clock clock, int threads, LongSupplier heldUpUntil) {
    this.time = time;
    this.clock = clock;
    this.freeThreads = threads;
    this.heldUpUntil = heldUpUntil;
  }

  /** Adds a worker that neither waits nor has a turn. */
  void add(Member member) {
    queue.add(member.place(), clock.nanoTime());
  }

  long waitedNanos(Member member) {
    return queue.waitedNanos(member.place());
  }

  /** Gives the free threads to the workers that wait. */
  void beginTurns() {
    while (freeThreads > 0 && time.now() >= heldUpUntil.getAsLong()) {
      Member next = queue.poll(clock.nanoTime());
      if (next == null) {
        return;
      }
      freeThreads--;
      long nanos = next.takeTurn();
      next.place().onTurnEnded(nanos);
      endTurn(next, clock.nanoTime() + nanos);
    }
  }

  /** Frees a thread when the clock shows this time, even if the clock changes its speed. */
  private void endTurn(Member member, long end) {
    time.at(Math.max(time.now() + 1, clock.whenItShows(end)), () -> {
      if (clock.nanoTime() < end) {
        endTurn(member, end);
        return;
      }
      freeThreads++;
      member.onTurnEnded();
      beginTurns();
    });
  }
}
