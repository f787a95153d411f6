// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The training run of {@link Embedded} for the JDK's AOT cache, as
 * {@code docs/operate/deployment.md} shows it. It sees neither the measured cluster nor its data.
 */
final class TrainingRun {
  private static final String COMPACT_HEADERS = "-XX:+UseCompactObjectHeaders";

  private TrainingRun() {}

  /** Creates a cache in a JVM of its own, and returns the options of a JVM that uses it. */
  static List<String> createCache(Processes processes, int groups) throws IOException {
    String directory = processes.newDirectory().toString();
    Path cache = Path.of(directory, "server.aot");
    List<String> options = List.of(
        COMPACT_HEADERS,
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-AOTAdapterCaching",
        "-XX:-AOTRecordTraining",
        "-XX:-DisplayVMOutputToStderr",
        "-XX:AOTCacheOutput=" + cache);
    processes
        .jvm("the training run", ChildJvm.CLASS_PATH, options, () -> run(directory, groups))
        .finish();
    // In this mode, a JVM that rejects the cache fails, so no figure is that of a start without it.
    return List.of(COMPACT_HEADERS, "-XX:AOTMode=on", "-XX:AOTCache=" + cache);
  }

  private static boolean run(String directory, int groups) throws Exception {
    List<String> addresses = QuorateCluster.loopbackAddresses(2);
    for (int start = 0; start < 2; start++) { // The second start reads snapshots and a log.
      Embedded leader = new Embedded(addresses, 0, Path.of(directory, "n0"), groups);
      Embedded follower = new Embedded(addresses, 1, Path.of(directory, "n1"), groups);
      leader.lead();
      follower.update("CREATE TABLE t" + start + " (id INTEGER PRIMARY KEY)").join();
      follower.snapshot();
      follower.catalog().call(new Catalog.Put(1, 1, new Catalog.Text("text"))).join();
      follower.catalog().query(new Catalog.Get(1)).join();
      follower.select("SELECT max(id) FROM t" + start).join();
      follower.stop();
      leader.stop();
    }
    return true;
  }
}
