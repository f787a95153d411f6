// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Folders;
import io.quorate.fixtures.Jvm;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes with heaps of 256 MB import a bank, and carry transfers through kills, a wiped
 * disk and a rebuild of all tables. The test needs {@code sqlite3}, and {@code -Dmegabytes} sets
 * the size.
 */
@Tag("thorough")
class BankProcessesTest {
  private static final int MEGABYTES = Integer.getInteger("megabytes", 16);
  private static final int ACCOUNTS = MEGABYTES * 1024;
  private static final Duration LIMIT = Await.LIMIT.plusSeconds(MEGABYTES / 2);
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  private final String addresses = BankFiles.reserveAddresses();
  private final Map<String, ChildProcess> servers = new TreeMap<>();
  private final long began = System.nanoTime();

  // Each transfer has its own amount, which identifies it.
  private final AtomicLong amounts = new AtomicLong();
  private final Set<Long> done = ConcurrentHashMap.newKeySet();
  private final Set<Long> unknown = ConcurrentHashMap.newKeySet();
  private volatile boolean isOver;

  @TempDir
  Path home;

  static final class Server {
    private Server() {}

    public static void main(String[] arguments) throws Exception {
      Path home = Path.of(arguments[0]);
      var seeds = BankFiles.seeds(arguments[1]);
      if (arguments[2].equals("import")) {
        BankFiles.importInto(home, seeds);
        return;
      }
      NodeId self = NodeId.of(arguments[2]);
      Bank bank = new Bank(home.resolve(self + "/state"));
      try (var node = RaftNode.builder(bank, Codec.utf8())
          .transport(
              NettyTransport.builder("bank", self).listen(seeds.get(self)).build())
          .dataDirectory(home.resolve(self + "/raft"))
          .seeds(seeds)
          .clients(Codec.utf8())
          .start()) {
        until(() ->
            node.health().ready() && node.status().configuration().voters().size() == 3);
        System.out.println("SERVING");
        until(() -> node.read(() -> bank.balance(0)).exceptionally(_ -> 0L).join() == 1);
        System.out.println("FINISHED");
        System.in.readAllBytes();
      }
    }
  }

  private static void until(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + LIMIT.multipliedBy(4).toNanos();
    while (!condition.call()) {
      assertThat(end - System.nanoTime()).as("the time that is left").isPositive();
      Thread.sleep(100);
    }
  }

  @AfterEach
  void stop() {
    isOver = true;
    servers.values().forEach(ChildProcess::close);
  }

  @Test
  void noTransferIsLostOrDoubled() throws Exception {
    BankFiles.create(home, ACCOUNTS, 1000).close();
    ChildProcess.run(command("import"), LIMIT);
    report("imported " + Files.size(home.resolve("old.db")) + " bytes");
    for (String id : IDS) {
      start(id);
    }
    awaitAll("SERVING");
    try (var client = RaftClient.builder("bank", Codec.utf8(), Codec.utf8())
        .servers(addresses.split(",", -1))
        .build()) {
      var callers = Stream.generate(() ->
              CompletableFuture.runAsync(() -> transfer(client), task -> new Thread(task).start()))
          .limit(8)
          .toList();
      awaitTransfers("started");
      for (String id : IDS) {
        servers.get(id).kill();
        awaitTransfers("killed " + id);
        if (id.equals("n2")) {
          Folders.delete(home.resolve(id));
        }
        start(id);
        awaitAll("SERVING");
      }
      awaitTransfers("began the migration");
      assertThat(client.propose("migrate 2", LIMIT).join().result()).isEqualTo("done");
      report("migrated");
      servers.values().forEach(ChildProcess::kill);
      for (String id : IDS) {
        start(id);
      }
      awaitTransfers("killed all");
      isOver = true;
      callers.forEach(CompletableFuture::join);
      client.propose("open 0 end 1", LIMIT).join();
      awaitAll("FINISHED");
    }
    stop();
    compareFiles();
  }

  private void transfer(RaftClient<String, String> client) {
    while (!isOver) {
      long amount = amounts.incrementAndGet();
      boolean isValid = amount % 4 > 0;
      String command = "transfer " + (1 + amount * 7919 % ACCOUNTS) + " "
          + (isValid ? 1 + amount * 31 % ACCOUNTS : -1) + " " + amount;
      try {
        assertThat(client.propose(command).join().result()).isEqualTo(isValid ? "done" : "invalid");
        if (isValid) {
          done.add(amount);
        }
      } catch (CompletionException e) {
        assertThat(e.getCause()).isNotInstanceOf(CommandFailedException.class);
        if (((RaftException) e.getCause()).mayHaveApplied()) {
          unknown.add(amount);
        }
      }
    }
  }

  private void compareFiles() throws Exception {
    Set<String> contents = new HashSet<>();
    for (String id : IDS) {
      assertThat(
              sqlite3(id, "PRAGMA integrity_check; PRAGMA foreign_key_check; PRAGMA user_version"))
          .isEqualTo("ok\n2");
      contents.add(
          sqlite3(
              id,
              "SELECT digest, hex(sha3_query('SELECT * FROM account; SELECT * FROM transfer')) FROM quorate_state"));
    }
    assertThat(contents).hasSize(1);
    List<Long> stored = sqlite3("n2", "SELECT amount FROM transfer ORDER BY 1")
        .lines()
        .map(Long::valueOf)
        .toList();
    assertThat(new HashSet<>(stored)).hasSameSizeAs(stored);
    assertThat(stored.stream().filter(amount -> !unknown.contains(amount)).toList())
        .isEqualTo(done.stream().sorted().toList());
    assertThat(sqlite3("n2", """
        SELECT count(*) FROM (SELECT 1 FROM (SELECT id, balance FROM account
          UNION ALL SELECT source, amount FROM transfer UNION ALL SELECT target, -amount FROM transfer)
          GROUP BY id HAVING sum(balance) = %d)""".formatted(BankFiles.BALANCE))).isEqualTo("" + ACCOUNTS);
    report("equal rows " + contents);
  }

  private String sqlite3(String id, String sql) throws Exception {
    String file = home.resolve(id + "/state/current/state.db").toString();
    return ChildProcess.run(new ProcessBuilder("sqlite3", "-readonly", file, sql), LIMIT)
        .strip();
  }

  private ProcessBuilder command(String task) {
    return Jvm.quick("-Xmx256m", "-Djava.io.tmpdir=" + home)
        .running(Server.class, home, addresses, task);
  }

  private void start(String id) throws IOException {
    servers.put(id, ChildProcess.start(command(id), Files.createTempFile(home, id, ".log")));
  }

  private void awaitAll(String word) throws Exception {
    for (ChildProcess server : servers.values()) {
      until(() -> !server.isAlive() || server.output().contains(word));
      assertThat(server.output()).contains(word);
    }
  }

  private void awaitTransfers(String step) throws Exception {
    int before = done.size();
    until(() -> done.size() > before + 200);
    report(step);
  }

  private void report(String step) {
    System.out.printf(
        "%d s: %s; %d sent, %d done, %d unknown%n",
        Duration.ofNanos(System.nanoTime() - began).toSeconds(),
        step,
        amounts.get(),
        done.size(),
        unknown.size());
  }
}
