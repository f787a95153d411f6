// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.StateMachine;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.core.Codes;

/**
 * The hash of what a command writes. Temporary triggers, which are not in the file, pass each row
 * to a function. Unlike SQLite's update hook, they see the values and the tables without a rowid,
 * and can stop a statement at the largest rowid.
 *
 * <p>The hashes of one command's rows are added, so the order in which a query plan visits them
 * does not matter. The sums of the commands form a chain. The database stores that chain, so the
 * hashes belong to {@link StateRow#FORMAT}.
 */
final class RowDigest {
  private static final List<String> EVENTS = List.of("INSERT", "UPDATE", "DELETE");

  /** The driver's build of SQLite limits the arguments of a function. */
  private static final int VALUES_PER_CALL = 96;

  private final Connection db;
  private final boolean isOn;
  private long sum;

  RowDigest(Connection db, ErrorLatch errors, boolean isOn) throws SQLException {
    this.db = db;
    this.isOn = isOn;
    new SqlFunction(errors, this::addRow).define(db, "quorate_row", SqlFunction.ANY_ARGUMENTS);
    new SqlFunction(errors, _ -> {
          throw Refusal.ofLargestRowid("");
        })
        .define(db, "quorate_refuse", 0);
  }

  void beginCommand() {
    sum = 0;
  }

  long chainedTo(long digest) {
    if (!isOn || sum == 0) {
      return digest;
    }
    long next = mix(mix(0, digest), sum);
    return next == StateMachine.NO_DIGEST ? 1 : next;
  }

  /** Adds the tokens of a statement, so that a release may change its layout and comments. */
  void addStatement(SqlStatement sql) {
    long hash = 0;
    for (Tokenizer.Token token : sql.tokens()) {
      hash = mix(hash, token.value().getBytes(UTF_8));
    }
    sum += hash;
  }

  /** Adds the rows with which a table was created. */
  void addRowsOf(Table table) throws SQLException {
    Sqlite.execute(db, "SELECT " + hashOf(table, "INSERT") + " FROM " + table.asNew());
  }

  /** Gives triggers to the tables that have none, and returns those tables. */
  List<Table> watchNewTables() throws SQLException {
    List<Table> tables = new ArrayList<>();
    for (String name : Sqlite.column(
        db, Table.NAMES + " AND name NOT IN (SELECT tbl_name FROM sqlite_temp_schema)")) {
      Table table = Table.read(db, name);
      tables.add(table);
      if (table.hasSequence()) { // Even an ignored row raises the sequence.
        Sqlite.execute(
            db,
            "CREATE TEMP TRIGGER %s BEFORE INSERT ON main.%s BEGIN SELECT quorate_refuse() WHERE %s; END"
                .formatted(trigger(name, "BEFORE"), Sqlite.quote(name), table.hasLargestRowid()));
      }
      // The triggers also exist without a digest, because they influence the query plans.
      for (String event : EVENTS) {
        String isRefused = event.equals("DELETE") ? "0" : table.hasLargestRowid();
        Sqlite.execute(
            db,
            "CREATE TEMP TRIGGER %s AFTER %s ON main.%s BEGIN SELECT CASE WHEN %s THEN quorate_refuse() ELSE %s END; END"
                .formatted(
                    trigger(name, event),
                    event,
                    Sqlite.quote(name),
                    isRefused,
                    hashOf(table, event)));
      }
    }
    return tables;
  }

  void unwatch(String table) throws SQLException {
    for (String event : List.of("BEFORE", "INSERT", "UPDATE", "DELETE")) {
      Sqlite.execute(db, "DROP TRIGGER IF EXISTS temp." + trigger(table, event));
    }
  }

  private static String trigger(String table, String event) {
    return Sqlite.quote("quorate_" + event + "_" + table);
  }

  private String hashOf(Table table, String event) {
    List<String> values = new ArrayList<>();
    if (!event.equals("INSERT")) {
      table.key().forEach(column -> values.add("old." + column));
    }
    if (!event.equals("DELETE")) {
      table.key().forEach(column -> values.add("new." + column));
      table.columns().forEach(column -> values.add("new." + column));
    }
    String hash = Long.toString(mix(0, Tokenizer.upperCase(event + table.name()).getBytes(UTF_8)));
    for (int i = 0; isOn && i < values.size(); i += VALUES_PER_CALL) {
      List<String> part = values.subList(i, Math.min(values.size(), i + VALUES_PER_CALL));
      hash = "quorate_row(" + hash + ", " + String.join(", ", part) + ")";
    }
    return hash;
  }

  private long addRow(SqlFunction values) throws SQLException {
    long hash = values.integer(0);
    for (int i = 1, count = values.count(); i < count; i++) {
      int type = values.type(i);
      hash = mix(hash, type);
      hash = switch (type) {
        case Codes.SQLITE_NULL -> hash;
        case Codes.SQLITE_INTEGER -> mix(hash, values.integer(i));
        case Codes.SQLITE_FLOAT -> mix(hash, Double.doubleToLongBits(values.real(i)));
        default -> mix(hash, values.bytes(i));
      };
    }
    sum += hash;
    return hash;
  }

  private static long mix(long start, byte[] bytes) {
    long hash = mix(start, bytes.length);
    for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
      hash = mix(hash, rest.remaining() >= Long.BYTES ? rest.getLong() : rest.get());
    }
    return hash;
  }

  /** Combines two numbers with a step of SplitMix64. */
  private static long mix(long hash, long value) {
    long x = (hash ^ value) + 0x9e3779b97f4a7c15L;
    x = (x ^ (x >>> 30)) * 0xbf58476d1ce4e5b9L;
    x = (x ^ (x >>> 27)) * 0x94d049bb133111ebL;
    return x ^ (x >>> 31);
  }
}
