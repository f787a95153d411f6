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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Transfers of 64 callers on three servers in one JVM, with TCP and fsync, against one plain
 * SQLite. It runs only by its name, with {@code -Daccounts} and {@code -Dseconds}.
 */
class BankBenchmark {
  private static final int CALLERS = 64;
  private static final int ACCOUNTS = Integer.getInteger("accounts", 100_000);
  private static final int SECONDS = Integer.getInteger("seconds", 10);

  @TempDir
  Path root;

  private interface Target {
    CompletableFuture<String> transfer(String command) throws SQLException;
  }

  @Test
  void measure() throws Exception {
    cluster("cluster, warming the JVM up", ACCOUNTS, 0, Digest.ON);
    plain("WAL");
    plain("DELETE");
    cluster("cluster", ACCOUNTS, 0, Digest.ON);
    cluster("cluster without a digest", ACCOUNTS, 0, Digest.OFF);
    cluster("cluster, ten times the rows", 10 * ACCOUNTS, 0, Digest.ON);
    cluster("cluster, 30 % violations", ACCOUNTS, 30, Digest.ON);
  }

  /** SQLite has one writer at a time, so one connection without contention is its best case. */
  private void plain(String journal) throws Exception {
    try (Connection db = BankFiles.create(Files.createTempDirectory(root, ""), ACCOUNTS, 20);
        Statement sql = db.createStatement()) {
      sql.executeUpdate(
          "PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON; PRAGMA cache_size = -32768; PRAGMA journal_mode = "
              + journal);
      db.setAutoCommit(false);
      run("plain SQLite, journal " + journal, ACCOUNTS, 0, command -> {
        String result = Bank.run(db, command.split(" ", -1));
        db.commit();
        return CompletableFuture.completedFuture(result);
      });
    }
  }

  private void cluster(String name, int accounts, int violations, Digest digest) throws Exception {
    Path home = Files.createTempDirectory(root, "");
    var seeds = BankFiles.seeds(BankFiles.reserveAddresses());
    BankFiles.create(home, accounts, 20).close();
    BankFiles.importInto(home, seeds);
    List<RaftNode<String, String>> nodes = new ArrayList<>();
    try {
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
              .allMatch(node -> node.health().ready()
                  && node.status().configuration().voters().size() == 3));
      var leader = Steady.settle(nodes);
      run(
          name,
          accounts,
          violations,
          command -> leader.propose(command).thenApply(Applied::result));
    } finally {
      Steady.close(nodes);
    }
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

  private static void run(String name, int accounts, int violations, Target target)
      throws Exception {
    rate(accounts, violations, target, SECONDS / 2.0);
    System.out.printf(
        "%-30s %,8.0f commands/s%n", name, rate(accounts, violations, target, SECONDS));
  }

  private static double rate(int accounts, int violations, Target target, double seconds)
      throws Exception {
    var random = ThreadLocalRandom.current();
    var callers = new Semaphore(CALLERS);
    var wrong = new AtomicReference<String>();
    long start = System.nanoTime();
    long sent = 0;
    for (; (System.nanoTime() - start) / 1e9 < seconds; sent++) {
      boolean isViolation = random.nextInt(100) < violations;
      int source = random.nextInt(1, accounts + 1);
      int other = (source + random.nextInt(accounts - 1)) % accounts + 1;
      callers.acquire();
      var unused = target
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
