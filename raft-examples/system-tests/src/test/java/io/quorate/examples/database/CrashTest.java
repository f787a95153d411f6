// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.examples.torture.Report;
import io.quorate.examples.torture.ServerProcess;
import io.quorate.fixtures.Await;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Kills one, two or all three processes of a cluster with {@link RocksStore}, while remote clients
 * and local proposals increment counters. The rounds aim in turn at a checkpoint, a transfer, a
 * restore and a sync. After each round, every server must have each acknowledged command once.
 *
 * <pre>
 * mvn -q -pl raft-examples/system-tests -am test -Dtest=CrashTest -Drounds=200 -DpowerFailures=50
 * </pre>
 *
 * <p>A simulated power failure is a kill, after which the database loses data:
 *
 * <ul>
 *   <li>Each WAL file of RocksDB is cut to its size before the last {@code sync} that returned. In
 *       one of three cases, it is cut at a random later byte instead.
 *   <li>Each file of a checkpoint or of an unfinished restore is deleted with a chance of a half.
 * </ul>
 *
 * <p>RocksDB's tables and manifest, renames, and the Raft log and snapshots stay as the kill left
 * them. With {@code QUORATE_SKIP_SYNC=true} in the environment, {@code sync} does nothing, and a
 * power failure of all servers must fail the test. A failed test keeps the servers' logs.
 */
@Tag("slow")
class CrashTest {
  private static final ServerProcess.Program PROGRAM =
      new ServerProcess.Program(CrashServer.class, Await.LIMIT, Await.LIMIT);
  private static final List<String> NAMES = List.of("n1", "n2", "n3");
  private static final List<CrashDisk.Phase> AIMS = List.of(CrashDisk.Phase.values());

  private final Path home;
  private final List<String> addresses =
      NAMES.stream().map(name -> LoopbackPorts.reserveAddress()).toList();
  private final Map<String, ServerProcess> processes = new ConcurrentHashMap<>();
  private final Report report = new Report(System.out);
  private final Increments load = new Increments(report);
  private final Random random = new Random();
  private final Map<String, Long> counts = new TreeMap<>();

  CrashTest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) {
    this.home = home;
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void losesAndRepeatsNoAcknowledgedCommand() throws Exception {
    unpackNativeLibrary();
    try (var client = RaftClient.builder("store", Change.CODEC, Codec.utf8())
        .servers(addresses)
        .timeout(Await.LIMIT)
        .build()) {
      for (String name : NAMES) {
        start(name);
      }
      String ballast =
          random.ints(50_000, '!', '~').mapToObj(Character::toString).collect(Collectors.joining());
      client.propose(List.of(Change.put("ballast", ballast))).join();
      for (String name : NAMES) {
        load.start("local-" + name, key -> process(name).ask("add " + key));
        load.start(
            "remote-" + name,
            key -> client
                .propose(List.of(Change.add(key, 1)))
                .handle(
                    (applied, failure) -> failure == null ? "ok " + applied.result() : "unknown"));
      }
      verify();
      for (int round = 0; round < Integer.getInteger("rounds", 1); round++) {
        crash("kill", round, 1 + round % 3);
      }
      for (int round = 0; round < Integer.getInteger("powerFailures", 1); round++) {
        crash("power", round, 3 - round % 3);
      }
      load.end();
      load.join();
      verifyValues();
    } finally {
      load.end();
      for (ServerProcess process : processes.values()) {
        process.kill();
      }
      System.out.printf(
          "%s, acknowledged: %d local and %d remote%n",
          counts, load.acknowledged("local"), load.acknowledged("remote"));
    }
    assertThat(report.problems()).isEmpty();
  }

  /** Each process would unpack its own copy otherwise, and a killed one would leave it behind. */
  private void unpackNativeLibrary() throws IOException {
    try (InputStream in =
        RocksDB.class.getResourceAsStream("/" + Environment.getJniLibraryFileName("rocksdb"))) {
      Files.copy(requireNonNull(in), home.resolve(Environment.getJniLibraryFileName("rocksdbjni")));
    }
  }

  private void start(String name) throws IOException {
    String seeds = NAMES.stream()
        .map(id -> id + "=" + addresses.get(NAMES.indexOf(id)))
        .collect(Collectors.joining(","));
    List<String> arguments = List.of(name, disk(name).root().toString(), seeds, home.toString());
    processes.put(
        name,
        new ServerProcess(
            PROGRAM, name, arguments, home.resolve(name + ".log"), port -> {}, report));
  }

  private void crash(String kind, int round, int victimCount) throws Exception {
    // The two rounds of a normal build aim at a checkpoint and at a restore.
    CrashDisk.Phase aim = AIMS.get((kind.equals("power") ? round + 2 : round) % AIMS.size());
    long since = System.currentTimeMillis();
    String leader = ask("n1", "leader");
    List<String> order = new ArrayList<>(NAMES);
    Collections.shuffle(order, random);
    if (aim != CrashDisk.Phase.SYNC) {
      leaveBehind(order.get(order.get(0).equals(leader) ? 1 : 0));
    }
    String target = awaitPhase(aim, since);
    String first = aim == CrashDisk.Phase.TRANSFER && order.contains(leader) && random.nextBoolean()
        ? leader
        : target;
    Collections.swap(order, 0, order.indexOf(first));
    List<String> victims = order.subList(0, victimCount);
    // Short delays are likelier, because a sync may take less than a millisecond.
    LockSupport.parkNanos(
        random.nextInt(1 << random.nextInt(16, aim == CrashDisk.Phase.SYNC ? 20 : 26)));
    victims.forEach(name -> process(name).beginKill());
    for (String name : victims) {
      process(name).kill();
    }

    counts.merge(kind + " of " + victimCount, 1L, Long::sum);
    for (CrashDisk.Phase phase : CrashDisk.Phase.values()) {
      boolean hitsSender = phase == CrashDisk.Phase.TRANSFER && victims.contains(leader);
      if ((hitsSender ? NAMES : victims).stream().anyMatch(name -> disk(name).isIn(phase, since))) {
        counts.merge(kind + " in " + phase, 1L, Long::sum);
      }
    }
    for (String name : victims) {
      if (NAMES.stream().anyMatch(other -> disk(other).isIn(CrashDisk.Phase.TRANSFER, since))
          && name.equals(leader)
          && disk(name).hasCheckpoint()) {
        counts.merge(kind + " of a sender with kept files", 1L, Long::sum);
      }
      if (kind.equals("power")) {
        counts.merge("lost bytes of WAL", disk(name).losePower(random), Long::sum);
      }
      start(name);
    }
    long killed = System.currentTimeMillis();
    verify();
    System.out.printf(
        "%s %d of %s, aimed at %s: %d ms to aim, %d ms to recover%n",
        kind, round + 1, victims, aim, killed - since, System.currentTimeMillis() - killed);
  }

  /** Closes a node until the others have compacted the entries that it lacks. */
  private void leaveBehind(String name) {
    long last = Long.parseLong(ask(name, "close"));
    for (String other : NAMES) {
      await(() -> other.equals(name) || Long.parseLong(ask(other, "first")) > last + 1);
    }
    var _ = process(name).ask("open");
  }

  /** Returns the first server that is seen in this phase, or any if the phase was missed. */
  private String awaitPhase(CrashDisk.Phase phase, long since) {
    for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        System.nanoTime() - end < 0; ) {
      for (String name : NAMES) {
        if (disk(name).isIn(phase, since)) {
          return name;
        }
      }
      LockSupport.parkNanos(200_000);
    }
    return NAMES.get(random.nextInt(NAMES.size()));
  }

  /** Checks the values, and waits until each writer has made progress. */
  private void verify() {
    verifyValues();
    List<String> writers = NAMES.stream()
        .flatMap(name -> Stream.of("local-" + name, "remote-" + name))
        .toList();
    List<Long> before = writers.stream().map(load::acknowledged).toList();
    for (String writer : writers) {
      await(() -> load.acknowledged(writer) > before.get(writers.indexOf(writer)));
    }
  }

  private void verifyValues() {
    NAMES.forEach(name -> load.verify(name, keys -> ask(name, "get " + keys)));
  }

  private String ask(String name, String request) {
    CompletableFuture<String> answer = process(name).ask(request);
    await(answer::isDone);
    assertThat(answer.join()).as("answer of %s, see %s", name, home).startsWith("ok ");
    return answer.join().substring(3);
  }

  private void await(Callable<Boolean> condition) {
    Await.until(() -> "see " + home, () -> !report.problems().isEmpty() || condition.call());
    assertThat(report.problems()).as("see %s", home).isEmpty();
  }

  private ServerProcess process(String name) {
    return requireNonNull(processes.get(name));
  }

  private CrashDisk disk(String name) {
    return new CrashDisk(home.resolve(name));
  }
}
