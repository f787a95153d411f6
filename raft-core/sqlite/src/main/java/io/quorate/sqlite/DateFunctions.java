// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.core.Codes;

/**
 * The replacements of the date functions. They put the entry's time in the place of 'now', and
 * leave the arithmetic to the built-in functions of a second connection.
 *
 * <p>A function cannot tell whether it computes the key of an index. If a row had the text 'now',
 * its key would change with each command, and all servers would stop with a corrupt index. So a
 * function that occurs in an index or a generated column refuses 'now' everywhere.
 */
final class DateFunctions implements AutoCloseable {
  static final Set<String> NAMES =
      Set.of("DATE", "TIME", "DATETIME", "JULIANDAY", "UNIXEPOCH", "STRFTIME", "TIMEDIFF");
  static final Set<String> ZONE_MODIFIERS = Set.of("LOCALTIME", "UTC");

  static final Set<String> PRESENT = Set.of("NOW", "SUBSEC", "SUBSECOND");
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Map<String, PreparedStatement> calls = new HashMap<>();
  private final Set<String> indexed = new HashSet<>();
  private @Nullable Connection builtIn;
  private Instant time = Instant.EPOCH;
  private @Nullable String formatted;
  private boolean hasReplacedNow;
  private String lastName = "";
  private List<@Nullable Object> lastValues = List.of();
  private @Nullable Object lastResult;

  DateFunctions(Connection db, ErrorLatch errors) throws SQLException {
    defineKeyword(db, errors, "current_timestamp", _ -> now().substring(0, 19));
    defineKeyword(db, errors, "current_date", _ -> now().substring(0, 10));
    defineKeyword(db, errors, "current_time", _ -> now().substring(11, 19));
    for (String name : NAMES) {
      new SqlFunction(errors, arguments -> call(name, arguments))
          .defineAsConstant(db, name, name.equals("TIMEDIFF") ? 2 : SqlFunction.ANY_ARGUMENTS);
    }
  }

  /** Defines a keyword, and its twin for {@link ConstantTime}. */
  private static void defineKeyword(
      Connection db, ErrorLatch errors, String name, SqlFunction.Body body) throws SQLException {
    new SqlFunction(errors, body).define(db, name, 0);
    new SqlFunction(errors, body).defineAsConstant(db, ConstantTime.PREFIX + name, 0);
  }

  void beginCommand(Instant time) {
    formatted = time.equals(this.time) ? formatted : null;
    this.time = time;
    hasReplacedNow = false;
  }

  boolean hasReplacedNow() {
    return hasReplacedNow;
  }

  void forgetIndexes() {
    indexed.clear();
  }

  /** Notes the functions in the definition of an index, or in the generated columns of a table. */
  void noteIndexes(SqlStatement sql) {
    indexed.addAll(namesInKeys(sql));
  }

  static List<String> namesInKeys(SqlStatement sql) {
    return sql.placesInKeys().stream()
        .filter(i -> isCall(sql, i))
        .map(sql::name)
        .toList();
  }

  static boolean isCall(SqlStatement sql, int place) {
    return sql.isAt(place + 1, "(") && NAMES.contains(sql.name(place));
  }

  private String now() {
    if (formatted == null) {
      formatted = FORMAT.format(time);
    }
    return formatted;
  }

  private @Nullable Object call(String name, SqlFunction arguments) throws SQLException {
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < arguments.count(); i++) {
      switch (arguments.type(i)) {
        case Codes.SQLITE_NULL -> values.add(null);
        case Codes.SQLITE_INTEGER -> values.add(arguments.integer(i));
        case Codes.SQLITE_FLOAT -> values.add(arguments.real(i));
        default -> values.add(arguments.text(i));
      }
    }
    int firstTime = name.equals("STRFTIME") ? 1 : 0;
    boolean hasModifiers = !name.equals("TIMEDIFF");
    if (values.size() == firstTime) {
      values.add("now");
    }
    for (int i = firstTime; i < values.size(); i++) {
      String word = values.get(i) instanceof String text ? Tokenizer.upperCase(text) : "";
      boolean isModifier = hasModifiers && i > firstTime;
      if (isModifier && ZONE_MODIFIERS.contains(word)) {
        throw Refusal.ofTimeZone();
      } else if (!isModifier && PRESENT.contains(word)) {
        values.set(i, nowFor(name));
        if (hasModifiers && !word.equals("NOW")) {
          values.add("subsec");
        }
      }
    }
    // A statement often asks the same for each row.
    if (!name.equals(lastName) || !values.equals(lastValues)) {
      lastResult = callBuiltIn(name, values.toArray());
      lastName = name;
      lastValues = values;
    }
    return lastResult;
  }

  private String nowFor(String name) throws Refusal {
    if (indexed.contains(name)) {
      throw new Refusal(
          "'now' in " + name + "()",
          "an index or a generated column uses this function. Pass CURRENT_TIMESTAMP instead");
    }
    hasReplacedNow = true;
    return now();
  }

  private @Nullable Object callBuiltIn(String name, Object[] values) throws SQLException {
    if (builtIn == null) {
      builtIn = new SQLiteConfig().createConnection("jdbc:sqlite::memory:");
    }
    String sql =
        "SELECT " + name + "(" + String.join(",", Collections.nCopies(values.length, "?")) + ")";
    PreparedStatement known = calls.remove(sql); // The driver closes a statement that fails.
    PreparedStatement call = known != null ? known : builtIn.prepareStatement(sql);
    Sqlite.bind(call, values);
    try (ResultSet row = call.executeQuery()) {
      calls.put(sql, call);
      return row.next() ? row.getObject(1) : null;
    }
  }

  @Override
  public void close() throws SQLException {
    if (builtIn != null) {
      builtIn.close();
    }
  }
}
