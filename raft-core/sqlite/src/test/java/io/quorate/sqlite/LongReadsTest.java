// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reads that overlap, last long or never end, beside commands and the end of the database. */
class LongReadsTest extends WithDatabase {
  private static final String ENDLESS =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n WHERE ";

  private final ExecutorService threads = Executors.newCachedThreadPool();

  @AfterEach
  void endThreads() {
    threads.shutdownNow();
  }

  /** Writes 4 MiB, and returns the size of the WAL in MiB. */
  private long write() throws Exception {
    db.run(
        "CREATE TABLE IF NOT EXISTS t (id INTEGER PRIMARY KEY, b)",
        "REPLACE INTO t VALUES (1, printf('%.*c', 4 << 20, char(65 + abs(random() % 26))))");
    db.commit();
    return Files.size(Path.of(file() + "-wal")) >> 20;
  }

  @Test
  void theWalIsEmptiedBesideReadsThatAlwaysOverlap() throws Exception {
    var isOver = new AtomicBoolean();
    List<Future<?>> readers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      long millis = 150 + 35L * i;
      readers.add(threads.submit(() -> {
        while (!isOver.get()) {
          db.read(sql -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
            return Scripts.execute(sql, "SELECT 1");
          });
        }
      }));
    }
    for (int emptied = 0; emptied < 2; emptied++) {
      Await.until(() -> write() > 64 || Files.size(Path.of(file() + "-wal")) == 0);
      Await.until(() -> Files.size(Path.of(file() + "-wal")) == 0); // No further command is needed.
    }
    isOver.set(true);
    for (Future<?> reader : readers) {
      reader.get();
    }
  }

  @Test
  void aWarningNamesTheReadThatKeepsTheWalAndOtherReadsGoOn() throws Exception {
    db.commit();
    var hasBegun = new CompletableFuture<Void>();
    var mayEnd = new CompletableFuture<Void>();
    Future<?> export = threads.submit(() -> db.read(sql -> {
      Scripts.execute(sql, "SELECT 'the export'");
      hasBegun.complete(null);
      return mayEnd.join();
    }));
    hasBegun.join();
    try (Warnings log = new Warnings()) {
      Await.until(() -> write() > 64);
      assertThat(threads.submit(() -> db.query("SELECT count(*) FROM t")).get()).isEqualTo("1");
      Await.until(log::text, () -> log.text().contains("SELECT 'the export'"));
    } finally {
      mayEnd.complete(null);
    }
    export.get();
    Await.until(() -> write() <= 64);
  }

  private static boolean runEndless(Connection sql, String condition, int timeout)
      throws SQLException {
    Statement query = sql.createStatement();
    query.setQueryTimeout(timeout);
    var rows = query.executeQuery(ENDLESS + condition);
    rows.next();
    return rows.next();
  }

  @Test
  void aTimeoutEndsAReadAlsoAfterItsFirstRow() {
    for (String condition : List.of("i < 0", "i = 1")) {
      assertThatThrownBy(() -> db.read(sql -> runEndless(sql, condition, 1)))
          .hasCauseInstanceOf(SQLTimeoutException.class)
          .hasMessageContaining("timeout of 1 s");
    }
    assertThat(db.query("SELECT 1")).isEqualTo("1");
  }

  @Test
  void noTimeoutDecidesACommand() {
    assertThat(db.call(sql -> {
          Statement query = sql.createStatement();
          query.setQueryTimeout(1);
          var rows = query.executeQuery(ENDLESS + "i % 10000 = 0");
          long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1500);
          while (System.nanoTime() - end < 0) {
            rows.next();
          }
          return rows.next();
        }))
        .isEqualTo("true");
  }

  @Test
  void aRunawayReadDoesNotPreventARestart() throws Exception {
    var hasBegun = new CompletableFuture<Void>();
    Scripts old = db;
    Future<?> runaway = threads.submit(() -> old.read(sql -> {
      hasBegun.complete(null);
      return runEndless(sql, "i < 0", 0);
    }));
    hasBegun.join();
    restart();
    assertThatThrownBy(runaway::get).hasMessageContaining("held up a restore, a close");
  }
}
