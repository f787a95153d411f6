// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.sqlite.SqliteStateMachine;
import io.quorate.sqlite.SqliteStateMachine.Digest;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Transfers of 64 callers on three servers in one JVM, with TCP and fsync, against one plain
 * SQLite. The rows take turns. It runs only by its name, with {@code -Daccounts} and the
 * {@code -Dseconds} of a turn.
 */
class BankBenchmark {
  private static final int CALLERS = 64;
  private static final int ACCOUNTS = Integer.getInteger("accounts", 100_000);
  private static final int SECONDS = Integer.getInteger("seconds", 2);
  private static final int ROUNDS = 7;
  private static final int WARM_UP_ROUNDS = 3;

  private final List<AutoCloseable> opened = new ArrayList<>();

  @TempDir
  Path root;

  private interface Target {
    CompletableFuture<String> transfer(String command) throws SQLException;
  }

  private record Row(String name, int accounts, int violations, Target target) {}

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @Test
  void measure() throws Exception {
    Target cluster = cluster(ACCOUNTS, Digest.ON);
    List<Row> rows = List.of(
        new Row("plain SQLite, WAL", ACCOUNTS, 0, plain("WAL")),
        new Row("plain SQLite, default journal", ACCOUNTS, 0, plain("DELETE")),
        new Row("cluster", ACCOUNTS, 0, cluster),
        new Row("cluster without a digest", ACCOUNTS, 0, cluster(ACCOUNTS, Digest.OFF)),
        new Row("cluster, ten times the rows", 10 * ACCOUNTS, 0, cluster(10 * ACCOUNTS, Digest.ON)),
        new Row("cluster, 30 % violations", ACCOUNTS, 30, cluster),
        new Row("cluster again, as a control", ACCOUNTS, 0, cluster));
    double[][] rates = new double[rows.size()][WARM_UP_ROUNDS + ROUNDS];
    for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
      for (int i = 0; i < rows.size(); i++) {
        rates[i][round] = rate(rows.get(i));
      }
    }
    for (int i = 0; i < rows.size(); i++) {
      double[] warm = Arrays.stream(rates[i]).skip(WARM_UP_ROUNDS).sorted().toArray();
      System.out.printf(
          "%-30s %,8.0f commands/s (%,.0f to %,.0f)%n",
          rows.get(i).name(), warm[ROUNDS / 2], warm[0], warm[ROUNDS - 1]);
    }
  }

  /** SQLite has one writer at a time, so one connection without contention is its best case. */
  private Target plain(String journal) throws Exception {
    Connection db = BankFiles.create(Files.createTempDirectory(root, ""), ACCOUNTS, 20);
    opened.add(db);
    try (Statement sql = db.createStatement()) {
      sql.executeUpdate(
          "PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON; PRAGMA cache_size = -32768; PRAGMA journal_mode = "
              + journal);
    }
    db.setAutoCommit(false);
    return command -> {
      String result = Bank.run(db, command.split(" ", -1));
      db.commit();
      return CompletableFuture.completedFuture(result);
    };
  }

  private Target cluster(int accounts, Digest digest) throws Exception {
    Path home = Files.createTempDirectory(root, "");
    var seeds = BankFiles.seeds(BankFiles.reserveAddresses());
    BankFiles.create(home, accounts, 20).close();
    BankFiles.importInto(home, seeds);
    List<RaftNode<String, String>> nodes = new ArrayList<>();
    opened.add(() -> Steady.close(nodes));
    for (NodeId id : seeds.keySet()) {
      nodes.add(RaftNode.builder(bank(home.resolve(id + "/state"), digest), Codec.utf8())
          .transport(NettyTransport.builder("bank", id).listen(seeds.get(id)).build())
          .dataDirectory(home.resolve(id + "/raft"))
          .seeds(seeds)
          .start());
    }
    Await.until(
        nodes,
        () -> nodes.stream()
            .allMatch(node ->
                node.health().ready() && node.status().configuration().voters().size() == 3));
    var leader = Steady.settle(nodes);
    return command -> leader.propose(command).thenApply(Applied::result);
  }

  private static StateMachine<String, String> bank(Path directory, Digest digest)
      throws IOException {
    return new SqliteStateMachine<>(directory, digest) {
      @Override
      protected String apply(Connection db, Entry<String> entry) throws SQLException {
        return Bank.run(db, entry.command().split(" ", -1));
      }

      @Override
      protected String onViolation(String command, SQLException violation) {
        return "violated";
      }
    };
  }

  private static double rate(Row row) throws Exception {
    int accounts = row.accounts();
    var random = ThreadLocalRandom.current();
    var callers = new Semaphore(CALLERS);
    var wrong = new AtomicReference<String>();
    long start = System.nanoTime();
    long sent = 0;
    for (; (System.nanoTime() - start) / 1e9 < SECONDS; sent++) {
      boolean isViolation = random.nextInt(100) < row.violations();
      int source = random.nextInt(1, accounts + 1);
      int other = (source + random.nextInt(accounts - 1)) % accounts + 1;
      callers.acquire();
      var _ = row.target()
          .transfer(
              "transfer " + source + " " + other + " " + (isViolation ? 2 * BankFiles.BALANCE : 1))
          .whenComplete((result, failure) -> {
            if (!(isViolation ? "violated" : "done").equals(result)) {
              wrong.set(result + ", " + failure);
            }
            callers.release();
          });
    }
    callers.acquire(CALLERS);
    assertThat(wrong.get()).isNull();
    return sent * 1e9 / (System.nanoTime() - start);
  }
}
