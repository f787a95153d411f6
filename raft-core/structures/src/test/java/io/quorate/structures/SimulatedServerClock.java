// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.lease.LeaseExpirer;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LeaseObserver;
import io.quorate.structures.state.Result;
import io.quorate.testing.simulation.world.ResidentHost;
import io.quorate.testing.simulation.world.ResidentProcess;
import java.util.function.Supplier;

/** The real {@link LeaseExpirer} of a simulated server, on a monotonic clock that runs fast. */
final class SimulatedServerClock implements Ticker {
  private final double rate;
  private final Supplier<ResidentHost<Command, Result, ?>> host;
  private final LeaseExpirer expirer;
  private ResidentProcess<Command, Result> process;

  /** Creates a clock. The first servers start before there is a host, at the time 0. */
  SimulatedServerClock(double rate, Supplier<ResidentHost<Command, Result, ?>> host) {
    this.rate = rate;
    this.host = host;
    this.expirer = new LeaseExpirer(this);
  }

  void start(ResidentProcess<Command, Result> started, LeaseOracle oracle) {
    process = started;
    expirer.start(new LeaseExpirer.Server(
        command -> {
          long sentAt = host.get().now();
          return process.propose(command).thenRun(() -> oracle.outages.confirmed(command, sentAt));
        },
        () -> host.get().leads(process)));
  }

  /** Returns the observer for the state machine. It also tells the oracle. */
  LeaseObserver observer(Supplier<LeaseOracle> oracle) {
    return new LeaseObserver() {
      @Override
      public void onRenewed(ClaimId id, long stamp, long millis) {
        oracle.get().onVersion2();
        expirer.onRenewed(id, stamp, millis);
      }

      @Override
      public void onRegistrationRenewed(ClaimId id, long stamp, long millis) {
        oracle.get().onVersion2();
        expirer.onRegistrationRenewed(id, stamp, millis);
      }

      @Override
      public void onShortened(ClaimId id, long millis) {
        expirer.onShortened(id, millis);
      }

      @Override
      public void onEnded(ClaimId id) {
        oracle.get().outages.onEnded(id);
        expirer.onEnded(id);
      }

      @Override
      public void onCleared() {
        expirer.onCleared();
      }
    };
  }

  @Override
  public long nanos() {
    return host.get() == null ? 0 : (long) (rate * host.get().now());
  }

  @Override
  public void schedule(Runnable task, long delayNanos) {
    host.get().after((long) Math.ceil(delayNanos / rate), () -> process.execute(task));
  }
}
