// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.CompactedException;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.run.Run;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A reader of the change feed, which continues on any server. */
public final class FeedReader<C, R, S extends StateMachine<C, R>> {
  private static final int MAX_PAUSE_TIMEOUTS = 4;
  private static final int MAX_BACK = 50;

  private final Run run;
  private final SplittableRandom random;
  private final OpenRequests requests;

  /** Index after the furthest answer so far. */
  private long next = 1;

  FeedReader(Run run, OpenRequests requests) {
    this.run = run;
    this.random = new SplittableRandom(~run.settings().seed());
    this.requests = requests;
  }

  /**
   * Asks a server for the next commands now and then, until its incarnation or the first phase
   * ends. Half of the requests begin with commands that the reader knows already.
   */
  public void follow(Incarnation<C, R, S> incarnation) {
    long at =
        run.time().now() + random.nextLong(MAX_PAUSE_TIMEOUTS * run.settings().electionNanos());
    if (at < run.settings().chaosNanos()) {
      run.time().at(at, () -> {
        if (incarnation.serves()) {
          int back = random.nextBoolean() ? 0 : random.nextInt(MAX_BACK);
          var _ = read(incarnation, Math.max(1, next - back));
          follow(incarnation);
        }
      });
    }
  }

  /** Asks a server for the commands from an index on, and checks its answer. */
  public CompletableFuture<io.quorate.Changes<NumberedCommand<C>>> read(
      Incarnation<C, R, S> incarnation, long from) {
    CompletableFuture<io.quorate.Changes<NumberedCommand<C>>> future =
        incarnation.node().changes(from);
    requests.track("changes from " + from, incarnation, future);
    CompletableFuture<?> _ = future.whenComplete((answer, failure) -> {
      if (incarnation.workers().areAlive()) {
        run.tally()
            .outcome(failure == null ? "feed" : "feed: " + failure.getClass().getSimpleName());
        run.violations().check(() -> check(incarnation, from, answer, failure));
      }
    });
    return future;
  }

  private void check(
      Incarnation<C, R, S> incarnation,
      long from,
      io.quorate.Changes<NumberedCommand<C>> answer,
      @Nullable Throwable failure) {
    NodeId server = incarnation.node().id();
    if (failure == null) {
      run.oracle().feed().answered(server, from, answer, NumberedCommand::number);
      next = Math.max(next, answer.next());
    } else if (failure instanceof CompactedException compacted) {
      long first = incarnation.node().status().firstIndex();
      if (compacted.firstIndex() <= from || compacted.firstIndex() > first) {
        throw new InvariantViolation(
            Property.CHANGE_FEED,
            server + " refuses index " + from + " and begins its feed at " + compacted.firstIndex()
                + ", but its log begins at " + first);
      }
      next = Math.max(next, compacted.firstIndex());
    }
  }
}
