// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.examples.torture.Report;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The groups that exist, in the order of their load. Under skewed load, every fourth group is idle.
 * Every second one may be replaced by a group with a new number, and the others last for the whole
 * test. Any thread may read the catalog, but only one may change it.
 */
final class Catalog {
  static final int GROUPS = 200;

  private final List<Ledger> groups = new CopyOnWriteArrayList<>();
  private final Report report;
  private long nextNumber = SoakMain.ARCHIVE;

  Catalog(Report report) {
    this.report = report;
    while (groups.size() < GROUPS) {
      groups.add(new Ledger(nextNumber++, report));
    }
  }

  List<Ledger> all() {
    return List.copyOf(groups);
  }

  Ledger at(int rank) {
    return groups.get(rank);
  }

  Ledger archive() {
    return groups.get(0);
  }

  /** Draws a group that is not idle. Its share of the load is about the inverse of its rank. */
  Ledger drawBusy(RandomGenerator random) {
    int rank;
    do {
      rank = (int) Math.pow(GROUPS, random.nextDouble());
    } while (rank % 4 == 0);
    return groups.get(rank);
  }

  /** Draws a group that may be replaced. */
  Ledger drawReplaceable(RandomGenerator random) {
    return groups.get(1 + 2 * random.nextInt(GROUPS / 2));
  }

  /** Replaces a group by an empty one with a new number. */
  void replace(Ledger old) {
    groups.set(groups.indexOf(old), new Ledger(nextNumber++, report));
  }

  /** Returns the request that lets a server run exactly the present groups. */
  String request() {
    return groups.stream()
        .map(ledger -> Long.toString(ledger.group()))
        .collect(Collectors.joining(" ", "groups ", ""));
  }
}
