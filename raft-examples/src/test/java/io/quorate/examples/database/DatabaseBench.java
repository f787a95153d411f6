// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.Directories;
import io.quorate.examples.bench.engine.ChildJvm;
import io.quorate.examples.bench.engine.Figures;
import io.quorate.examples.bench.engine.Workspace;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures state machines in databases, on Linux. Each server is a process with a heap of 256 MB.
 * The leader proposes commands of 256 bytes. The rounds are interleaved, and follow a warm-up.
 *
 * <pre>
 * mvn -q -pl raft-examples -am test -Dtest=DatabaseBench
 * </pre>
 *
 * <p>{@code -Dparts=sqlite,rocksdb,catch-up,reads} chooses among these parts:
 *
 * <ul>
 *   <li>{@code sqlite}: the throughput of SQLite alone with 256 commands in a transaction, and with
 *       256 commands in flight on one server, on three, and on three that commit each command. Only
 *       the first and the last sync each commit, and one further server.
 *   <li>{@code rocksdb}: three servers at 2,000 commands a second, with a log compaction in each
 *       second and without any. {@code -Dsizes=200,2048} sets the states in MiB.
 *   <li>{@code catch-up}: the catch-up of a new server beside a plain copy, both at 200 commands a
 *       second, for the same states. The disk needs ten times their size. A second, equal cluster
 *       is the control. {@code -Dother.build=JARS} adds a third with these jars at the front of its
 *       class path.
 *   <li>{@code reads}: the same load, with and without a read that blocks on an executor.
 * </ul>
 *
 * <p>The other defaults are {@code -Drounds=5}, {@code -Dmillis=2000} as the unit of all times (a
 * read blocks for five), and {@code -Ddirectory=target}, which should be on a real disk.
 */
final class DatabaseBench {
  private final int rounds = Integer.getInteger("rounds", 5);
  private final Duration unit = Duration.ofMillis(Integer.getInteger("millis", 2000));
  private final List<ChildJvm<MeasuredServer>> children = new ArrayList<>();
  private final Map<String, List<Double>> figures = new LinkedHashMap<>();

  private interface Part {
    void measure(Path home) throws Exception;
  }

  private record Cluster(
      Path home, ChildJvm<MeasuredServer> leader, String seeds, String classPath) {
    String label(String figure) {
      return home.getFileName() + ": " + figure;
    }
  }

  public static void main(String[] args) throws Exception {
    new DatabaseBench().measure();
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void measure() throws Exception {
    String parts = System.getProperty("parts", "sqlite,rocksdb,catch-up,reads");
    String[] sizes = System.getProperty("sizes", "200,2048").split(",", -1);
    for (String part : parts.split(",", -1)) {
      switch (part) {
        case "sqlite" -> run(part, this::sqlite);
        case "reads" -> run(part, this::reads);
        case "rocksdb" -> {
          for (String size : sizes) {
            run("rocksdb with " + size + " MiB", home -> rocksdb(home, Integer.parseInt(size)));
          }
        }
        case "catch-up" -> {
          for (String size : sizes) {
            run("catch-up of " + size + " MiB", home -> catchUps(home, Integer.parseInt(size)));
          }
        }
        default -> throw new IllegalArgumentException("there is no part " + part);
      }
    }
  }

  private void run(String title, Part part) throws Exception {
    System.out.println(title);
    Path parent = Files.createDirectories(Path.of(System.getProperty("directory", "target")));
    try (Workspace home = new Workspace(parent, () -> {})) {
      try {
        part.measure(home.directory());
      } finally {
        children.forEach(ChildJvm::close);
        children.clear();
        figures
            .keySet()
            .forEach(name -> System.out.printf(
                "  %-58s %s%n",
                name, roundsOf(name).summary("").replace(" ,", ",").replace("  ", " ")));
        figures.clear();
      }
    }
  }

  private void sqlite(Path home) throws Exception {
    ChildJvm<MeasuredServer> one =
        cluster(home.resolve("one"), 1, MeasuredServer.Kind.SQLITE, null);
    ChildJvm<MeasuredServer> synced =
        cluster(home.resolve("synced"), 1, MeasuredServer.Kind.SQLITE_SYNCED, null);
    ChildJvm<MeasuredServer> three =
        cluster(home.resolve("three"), 3, MeasuredServer.Kind.SQLITE, null);
    ChildJvm<MeasuredServer> each =
        cluster(home.resolve("each"), 3, MeasuredServer.Kind.SQLITE_WITHOUT_BATCHES, null);
    for (int round = -1; round < rounds; round++) {
      Duration time = round < 0 ? unit.multipliedBy(2) : unit;
      if (round == 0) {
        figures.clear();
      }
      double alone = note("SQLite alone, commands/s", ask(one, "alone " + time)[0]);
      double single = note("one server, commands/s", ask(one, "closed " + time)[0]);
      double twice =
          note("one server that syncs each commit, commands/s", ask(synced, "closed " + time)[0]);
      double batched = note("three servers, commands/s", ask(three, "closed " + time)[0]);
      double unbatched =
          note("three servers without batches, commands/s", ask(each, "closed " + time)[0]);
      note("one server, % of SQLite alone", 100 * single / alone);
      note("one server that syncs each commit, % of SQLite alone", 100 * twice / alone);
      note("three servers, % of those without batches", 100 * batched / unbatched);
    }
  }

  private void reads(Path home) throws Exception {
    ChildJvm<MeasuredServer> leader = cluster(home, 3, MeasuredServer.Kind.ROCKSDB, null);
    ask(leader, "steady " + unit.multipliedBy(3));
    for (int round = 0; round < rounds; round++) {
      note("p99 without a read, us", ask(leader, "steady " + unit.multipliedBy(2))[0]);
      note("p99 beside a blocked read, us", ask(leader, "blocked " + unit.multipliedBy(5))[0]);
    }
    compare("p99 beside a blocked read, us", "p99 without a read, us");
  }

  private void rocksdb(Path home, int mebibytes) throws Exception {
    LargeState state = LargeState.fill(home.resolve("filled"), mebibytes);
    ChildJvm<MeasuredServer> with =
        cluster(home.resolve("with"), 3, MeasuredServer.Kind.ROCKSDB, state);
    ChildJvm<MeasuredServer> without =
        cluster(home.resolve("without"), 3, MeasuredServer.Kind.ROCKSDB_WITHOUT_COMPACTION, state);
    String steady = "steady " + unit.multipliedBy(3).dividedBy(2);
    ask(without, "steady " + unit.multipliedBy(3));
    ask(with, "steady " + unit.multipliedBy(3));
    for (int round = 0; round < rounds; round++) {
      double[] plain = ask(without, steady);
      double[] compacting = ask(with, steady);
      note("p99 without compaction, us", plain[0]);
      note("p99 with compaction, us", compacting[0]);
      double compactions = Math.max(1, note("compactions of the leader", compacting[2]));
      note("KiB written per compaction, with the commands", compacting[1] / compactions / 1024);
      note(
          "KiB written per compaction, more than without",
          (compacting[1] - plain[1]) / compactions / 1024);
    }
    compare("p99 with compaction, us", "p99 without compaction, us");
  }

  private void catchUps(Path home, int mebibytes) throws Exception {
    LargeState state = LargeState.fill(home.resolve("filled"), mebibytes);
    Map<String, String> classPaths = new LinkedHashMap<>();
    classPaths.put("Quorate", ChildJvm.CLASS_PATH);
    String otherBuild = System.getProperty("other.build");
    if (otherBuild != null) {
      for (String jar : otherBuild.split(File.pathSeparator, -1)) {
        assertThat(Path.of(jar)).as("a jar of the other build").isRegularFile();
      }
      classPaths.put("other", otherBuild + File.pathSeparator + ChildJvm.CLASS_PATH);
    }
    classPaths.put("control", ChildJvm.CLASS_PATH);
    List<Cluster> clusters = new ArrayList<>();
    for (var build : classPaths.entrySet()) {
      Cluster cluster = cluster(
          home.resolve(build.getKey()), 3, MeasuredServer.Kind.ROCKSDB, state, build.getValue());
      // Until they are warm, the JIT compilers of three servers keep two cores busy.
      ask(cluster.leader(), "steady " + unit.multipliedBy(22));
      clusters.add(cluster);
    }
    for (int round = 0; round < rounds; round++) {
      ask(clusters.get(0).leader(), "write");
      double copy = note("plain copy, ms", state.copyTo(home.resolve("copy")));
      note("p99 during the plain copy, us", ask(clusters.get(0).leader(), "stop")[0]);
      for (Cluster cluster : clusters) {
        double catchUp = note(cluster.label("catch-up, ms"), catchUp(cluster, "new" + round));
        note(cluster.label("speed of the catch-up, % of the plain copy"), 100 * copy / catchUp);
      }
      Collections.rotate(clusters, 1);
    }
  }

  /** Adds a learner and removes it again. Returns the milliseconds until it had caught up. */
  private double catchUp(Cluster cluster, String id) throws Exception {
    ChildJvm<MeasuredServer> leader = cluster.leader();
    Path directory = cluster.home().resolve(id);
    String address = LoopbackPorts.reserveAddress();
    ChildJvm<MeasuredServer> joiner = start(
        id, directory, address, MeasuredServer.Kind.ROCKSDB, cluster.seeds(), cluster.classPath());
    ask(joiner, "usage");
    ask(leader, "steady " + unit); // The log must not reach back to an earlier copy.
    double captures = ask(leader, "usage")[0];
    long begin = System.nanoTime();
    ask(leader, "add " + id + " " + address);
    ask(joiner, "read");
    ask(joiner, "read"); // Waits for the commands that came during the first read.
    double millis = (System.nanoTime() - begin) / 1e6;
    note(cluster.label("p99 during the catch-up, us"), ask(leader, "stop")[0]);
    double[] sender = ask(leader, "usage");
    double[] receiver = ask(joiner, "usage");
    note(cluster.label("snapshots that the leader took"), sender[0] - captures);
    note(cluster.label("snapshots that the new server restored"), receiver[1]);
    note(cluster.label("peak heap of the leader, MiB"), sender[2]);
    note(cluster.label("peak RSS of the leader, MiB"), sender[3]);
    note(cluster.label("peak heap of the new server, MiB"), receiver[2]);
    note(cluster.label("peak RSS of the new server, MiB"), receiver[3]);
    ask(leader, "remove " + id);
    joiner.close();
    Directories.delete(directory);
    return millis;
  }

  /** Starts a cluster and returns its leader. */
  private ChildJvm<MeasuredServer> cluster(
      Path home, int size, MeasuredServer.Kind kind, @Nullable LargeState state)
      throws IOException {
    return cluster(home, size, kind, state, ChildJvm.CLASS_PATH).leader();
  }

  private Cluster cluster(
      Path home, int size, MeasuredServer.Kind kind, @Nullable LargeState state, String classPath)
      throws IOException {
    Map<String, String> addresses = new TreeMap<>();
    for (int i = 1; i <= size; i++) {
      addresses.put("n" + i, LoopbackPorts.reserveAddress());
    }
    String seeds =
        addresses.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    List<ChildJvm<MeasuredServer>> servers = new ArrayList<>();
    for (var server : addresses.entrySet()) {
      Path directory = home.resolve(server.getKey());
      if (state != null) {
        state.install(directory.resolve("state"));
      }
      servers.add(start(server.getKey(), directory, server.getValue(), kind, seeds, classPath));
    }
    servers.forEach(server -> ask(server, "read"));
    return new Cluster(home, servers.get(0), seeds, classPath);
  }

  private ChildJvm<MeasuredServer> start(
      String id,
      Path directory,
      String address,
      MeasuredServer.Kind kind,
      String seeds,
      String classPath)
      throws IOException {
    String data = directory.toString();
    ChildJvm<MeasuredServer> child = new ChildJvm<>(
        id,
        List.of("-Xmx256m"),
        classPath,
        () -> new MeasuredServer(NodeId.of(id), Path.of(data), address, kind, seeds));
    children.add(child);
    return child;
  }

  private static double[] ask(ChildJvm<MeasuredServer> server, String request) {
    return numbers(server.call(it -> it.answer(request.split(" ", -1)).toString()));
  }

  private static double[] numbers(String line) {
    return Stream.of(line.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
  }

  private double note(String name, double figure) {
    figures.computeIfAbsent(name, absent -> new ArrayList<>()).add(figure);
    System.err.printf(Locale.ROOT, "  %s: %.0f%n", name, figure);
    return figure;
  }

  private void compare(String name, String base) {
    System.out.printf(
        Locale.ROOT,
        "  ratio of the medians of p99: %.2f%n",
        roundsOf(name).median() / roundsOf(base).median());
  }

  private Figures roundsOf(String name) {
    return new Figures(
        requireNonNull(figures.get(name)).stream().mapToDouble(figure -> figure).toArray());
  }
}
