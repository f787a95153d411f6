// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.structures.request.Scope;
import io.quorate.structures.request.Throttle;
import io.quorate.structures.state.LockName;
import java.util.concurrent.atomic.AtomicLong;

/** What the registrations of one session share. Safe for use by any thread. */
public final class RegistrationContext {
  final Scope scope;
  final LeaseKeeper keeper;
  final Throttle checks;
  final RemovalWatcher removals;
  private final Acquisition.Context acquisitions;
  private final long owner;
  private final String label;
  private final AtomicLong lastNumber = new AtomicLong();

  public RegistrationContext(Acquisition.Context acquisitions, long owner, String label) {
    this.scope = acquisitions.scope();
    this.keeper = acquisitions.keeper();
    this.checks = new Throttle(scope.scheduler(), 64);
    this.acquisitions = acquisitions;
    this.removals = new RemovalWatcher(scope, keeper.length());
    this.owner = owner;
    this.label = label;
  }

  Acquisition newClaim() {
    LockName name = LockName.ofRegistration(owner, lastNumber.incrementAndGet());
    return Acquisition.start(acquisitions, Acquisition.Wish.forEntries(name, label));
  }
}
