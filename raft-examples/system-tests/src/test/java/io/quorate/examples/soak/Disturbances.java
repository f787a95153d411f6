// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.examples.torture.Outcome;
import io.quorate.examples.torture.Report;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * The faults and the changes of groups, in a cycle of 30 steps. In each cycle, one machine has a
 * slow link for a while, and then one server is killed or closed and starts again. Every step
 * replaces a group, also while a server is down. Under {@link Load#BUSY}, one disk is then full for
 * a while.
 *
 * <p>A restart empties the heap and would hide a leak. So in the second half of the test, only the
 * second server restarts.
 */
final class Disturbances {
  private static final int CYCLE = 30;
  private static final int SLOW_FROM = 2;
  private static final int SLOW_UNTIL = 8;
  private static final int DOWN_FROM = 10;
  private static final int DOWN_UNTIL = 14;
  private static final int FULL_FROM = 18;
  private static final int SPREAD_AT = 22;
  private static final int FULL_UNTIL = 24;

  /** Space that stays until a server has noticed its full disk. A write that fails is final. */
  private static final long LAST_BYTES = 16 << 20;

  private final List<Machine> machines;
  private final Catalog catalog;
  private final SplittableRandom random;
  private final Report report;
  private final boolean fillsDisks;
  private int steps;

  /** The read that precedes the deletion of {@link #doomed}. */
  private CompletableFuture<String> lastCheck = CompletableFuture.completedFuture("refused");

  private Ledger doomed;

  /** Takes the two servers and then the witness. */
  Disturbances(
      List<Machine> machines, Catalog catalog, Load load, SplittableRandom random, Report report) {
    this.machines = machines;
    this.catalog = catalog;
    this.fillsDisks = load == Load.BUSY && machines.stream().allMatch(Machine::hasOwnFileSystem);
    this.random = random;
    this.report = report;
    doomed = catalog.drawReplaceable(random);
  }

  /** Takes the next step, when this part of the test has passed. */
  void step(double progress) throws IOException, InterruptedException {
    int cycle = steps / CYCLE;
    switch (steps++ % CYCLE) {
      case SLOW_FROM -> slowDown(machines.get(random.nextInt(machines.size())));
      case SLOW_UNTIL -> machines.forEach(machine -> machine.setSlow(false));
      case DOWN_FROM -> end(machines.get(progress < 0.45 ? cycle % machines.size() : 1));
      case DOWN_UNTIL -> mend();
      case FULL_FROM -> fillDisk(machines.get((cycle + 1) % machines.size()));
      case FULL_UNTIL -> freeDisks();
      case SPREAD_AT -> tell(machines.get(0), "spread");
      default -> {}
    }
    replaceGroup();
  }

  private void slowDown(Machine machine) {
    report.fault("slow link", machine);
    machine.setSlow(true);
  }

  private void end(Machine machine) throws InterruptedException {
    if (random.nextInt(3) > 0 || steps < CYCLE) {
      report.fault("kill", machine);
      machine.kill();
    } else {
      report.fault("close", machine);
      machine.stop();
    }
  }

  private void fillDisk(Machine machine) throws IOException, InterruptedException {
    if (!fillsDisks) {
      return;
    }
    report.fault("full disk", machine);
    long deadline = System.nanoTime() + Machine.TIMEOUT.toNanos();
    while (report.problems().isEmpty()
        && machine.ask("full").filter("true"::equals).isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        report.problem(machine + " does not report its full disk");
      }
      // The server gives its free files back, so the space must be taken again.
      machine.disk().fillLeaving(LAST_BYTES);
      Thread.sleep(500);
    }
    machine.disk().fillLeaving(0);
  }

  private void freeDisks() throws IOException {
    for (Machine machine : machines) {
      if (machine.hasOwnFileSystem()) {
        machine.disk().free();
      }
    }
  }

  /** Returns whether each kind of fault has had its turn. */
  boolean hasHadAllFaults() {
    return steps > FULL_UNTIL;
  }

  /** Starts the servers that are down, and ends all slow links and full disks. */
  void mend() throws IOException {
    freeDisks();
    for (Machine machine : machines) {
      machine.setSlow(false);
      if (!machine.isUp()) {
        machine.start(machines, catalog.request());
      }
    }
  }

  /** Replaces a group as soon as a read has shown that it has lost nothing. */
  private void replaceGroup() {
    if (!lastCheck.isDone()) {
      return;
    }
    if (Outcome.of(lastCheck.join()) == Outcome.OK) {
      report.fault("replace a group", doomed.group());
      catalog.replace(doomed);
      machines.forEach(machine -> tell(machine, catalog.request()));
    }
    Ledger next = catalog.drawReplaceable(random);
    Machine reader = machines.get(machines.get(0).isUp() ? 0 : 1);
    doomed = next;
    lastCheck = CompletableFuture.supplyAsync(() -> next.check(reader));
  }

  private static void tell(Machine machine, String request) {
    var _ = machine.send(request);
  }
}
