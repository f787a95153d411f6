// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.Cluster;
import io.quorate.benchmark.host.Load;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Runs all loads of a part on a cluster until its JIT compilers are quiet. */
final class WarmUp {
  /** The compilers of all processes together may work for this share of a pass. */
  private static final double QUIET_SHARE = 0.05;

  private static final Duration PASS = Duration.ofSeconds(4);

  private WarmUp() {}

  /** Returns a sentence that says how the warm-up ended. */
  static String run(Cluster cluster, List<Load> loads, Duration limit) throws InterruptedException {
    cluster.awaitReady();
    if (limit.isZero()) {
      return "none";
    }
    long passes = (long) Math.ceil((double) limit.toMillis() / PASS.toMillis());
    Duration step = limit.dividedBy(passes * loads.size());
    long begin = System.nanoTime();
    double share;
    do {
      share = compilerShare(cluster, loads, step);
    } while (share > QUIET_SHARE && System.nanoTime() - begin < limit.toNanos());
    return String.format(
        Locale.ROOT,
        "%s after %.0f s, the JIT compiler used %.2f cores at the end",
        share > QUIET_SHARE ? "HIT THE LIMIT" : "quiet",
        (System.nanoTime() - begin) / 1e9,
        share);
  }

  private static double compilerShare(Cluster cluster, List<Load> loads, Duration step)
      throws InterruptedException {
    long begin = System.nanoTime();
    long compiled = cluster.usage().compilerMillis();
    for (Load load : loads) {
      cluster.awaitReady().run(load, Duration.ZERO, step);
    }
    return (cluster.usage().compilerMillis() - compiled) * 1e6 / (System.nanoTime() - begin);
  }
}
