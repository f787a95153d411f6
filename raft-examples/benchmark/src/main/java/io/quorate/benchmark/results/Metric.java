// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import io.quorate.benchmark.engine.Figures;
import java.util.List;
import java.util.Locale;

/** A figure of one slice. Its name in lower case is its column in the results file. */
public enum Metric {
  RATE("requests/s", 0),
  P50_MILLIS("p50 ms", 2),
  P99_MILLIS("p99 ms", 2),
  MAX_MILLIS("max ms", 1),

  FAILED("failed", 0),
  /** CPU time of all processes for each request. */
  CPU_MICROS("CPU us", 1),

  COMPILER_CORES("JIT compiler", 2),
  STOLEN_CORES("stolen", 2),
  FOREIGN_CORES("other programs", 2),
  IDLE_CORES("waiting candidates and harness", 2),
  /** 1 if the candidate was still busy when the next one began. */
  UNSETTLED("unsettled", 0),
  OFFERED("offered/s", 0),
  CLEANING_RATE("requests/s while cleaning", 0),
  /** The rate during a round of the log cleaner, as a share of the rate without cleaning. */
  CLEANING_SHARE("share while cleaning", 2),
  CLEANING_SECONDS("seconds of cleaning", 1),
  MEBIBYTES_PER_SECOND("MiB/s", 1),

  /** The duration of a catch-up or a backup, which is the sum of the following stages. */
  SECONDS("seconds", 2),
  CAPTURE_SECONDS("s until the first bytes arrive", 2),
  TRANSFER_SECONDS("s of the transfer", 2),
  RESTORE_SECONDS("s of the restore", 2),
  REPLAY_SECONDS("s for the rest of the log", 2),
  CHECKPOINTS("checkpoints of the leader", 0),
  /** It includes the database's own writes for the commands meanwhile. */
  LEADER_WRITTEN("MiB written by the leader, without its log", 1),
  LEADER_LOGGED("MiB written for its log", 1),
  LEADER_DISK("MiB of extra disk on the leader", 1),
  LEADER_MEMORY("peak RSS of the leader, MiB", 0),
  RECEIVER_MEMORY("peak RSS of the receiver, MiB", 0),
  PAUSE_SECONDS("pause of writes, s", 2),
  /** Syncs of the logs of all servers. The peers do not count theirs. */
  SYNC_RATE("syncs/s", 0);

  private final String title;
  private final int decimals;

  Metric(String title, int decimals) {
    this.title = title;
    this.decimals = decimals;
  }

  String title() {
    return title;
  }

  String column() {
    return name().toLowerCase(Locale.ROOT);
  }

  Figures figures(List<Sample> samples) {
    return Figures.of(samples, sample -> sample.get(this));
  }

  String format(double value) {
    return Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%,." + decimals + "f", value);
  }
}
