// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;

/** A function of SQL in Java, whose values are null, Long, Double, String and byte[]. */
final class SqlFunction extends Function {
  static final int ANY_ARGUMENTS = -1;

  interface Body {
    @Nullable
    Object call(SqlFunction arguments) throws SQLException;
  }

  private final ErrorLatch errors;
  private final Body body;

  SqlFunction(ErrorLatch errors, Body body) {
    this.errors = errors;
    this.body = body;
  }

  /** Adds this function to a connection, where it hides a built-in one of that name. */
  void define(Connection db, String name, int arguments) throws SQLException {
    create(db, name, this, arguments, 0);
  }

  /** Adds a function that indexes may use, and that SQLite calls once for constant arguments. */
  void defineAsConstant(Connection db, String name, int arguments) throws SQLException {
    create(db, name, this, arguments, FLAG_DETERMINISTIC);
  }

  @Override
  protected void xFunc() throws SQLException {
    try {
      Object value = body.call(this);
      if (value instanceof Double real) {
        result(real.doubleValue());
      } else if (value instanceof Number integer) {
        result(integer.longValue());
      } else if (value instanceof byte[] blob) {
        result(blob);
      } else if (value != null) {
        result((String) value);
      }
    } catch (Throwable e) {
      errors.note(e); // The driver turns even an OutOfMemoryError into an error of SQL.
      throw e;
    }
  }

  int count() throws SQLException {
    return args();
  }

  int type(int argument) throws SQLException {
    return value_type(argument);
  }

  long integer(int argument) throws SQLException {
    return value_long(argument);
  }

  double real(int argument) throws SQLException {
    return value_double(argument);
  }

  byte[] bytes(int argument) throws SQLException {
    byte[] bytes = value_blob(argument);
    return bytes == null ? new byte[0] : bytes;
  }

  /** Returns a text or a blob as C code sees it, which is up to the first NUL. */
  String text(int argument) throws SQLException {
    String text = Objects.requireNonNullElse(value_text(argument), "");
    return text.indexOf(0) < 0 ? text : text.substring(0, text.indexOf(0));
  }
}
