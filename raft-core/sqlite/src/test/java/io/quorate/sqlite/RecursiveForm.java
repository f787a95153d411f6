// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.stream.Collectors.joining;

import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The places where SQLite recurses on its input. Each has a schema and a query of any size. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
enum RecursiveForm {
  ROWS_WITH_TIME(n -> "CREATE TABLE t (a)", n -> insert(n, "CURRENT_TIME")),
  ROWS_WITH_RANDOM(n -> "CREATE TABLE t (a)", n -> insert(n, "random()")),
  ROWS_WITH_SUBQUERY(n -> "CREATE TABLE t (a)", n -> insert(n, "(SELECT 1)")),
  COMPUTED_BEHIND_CONSTANT_ROWS(
      n -> "CREATE TABLE t (a)",
      n -> "INSERT INTO t VALUES (1), (1), " + list(n, ",", i -> "(random())")),
  COMPUTED_ROWS(
      n -> "CREATE TABLE t (a)", n -> "INSERT INTO t VALUES " + list(n, ",", i -> "(random())")),
  ROWS_OF_QUERY(n -> "VALUES " + list(n, ",", i -> i % 2 == 0 ? "(1)" : "(random())")),
  ROWS_BESIDE_WITH(
      n -> "WITH c AS (VALUES " + list(n, ",", i -> "(1)") + ") SELECT count(*) FROM c"),
  UNION_OF_SELECTS(n -> count(list(n, " UNION ALL ", i -> "SELECT 1"))),
  COMPOUND_OF_VALUES(n -> count(list(n, " EXCEPT ", i -> "VALUES(1)"))),
  OPERATORS(n -> "SELECT " + list(n, "+", i -> "1")),
  OPERATORS_IN_CONDITION(
      n -> "CREATE TABLE t (a)", n -> "SELECT count(*) FROM t WHERE " + "~".repeat(n) + "a"),
  OPERATORS_THROUGH_ROW_VALUES(
      n -> "CREATE TABLE t (a)",
      n -> "SELECT count(*) FROM t WHERE " + "(".repeat(19) + "a"
          + (",a)=(a,a)" + " IS a".repeat(n)).repeat(19)),
  FOLDED_ROWS(
      n -> "CREATE TABLE t (a)",
      n -> "INSERT INTO t VALUES " + list(n, ",", i -> "(" + i % 2 + " AND random())")),
  OPERATORS_THROUGH_ALIAS(
      n -> "SELECT " + "~".repeat(n) + "random() * 0 a WHERE " + "~".repeat(n) + "a OR 1"),
  PARENTHESES(n -> "SELECT " + "(".repeat(n) + "1" + ")".repeat(n)),
  CALLS(n -> "SELECT " + "abs(".repeat(n) + "1" + ")".repeat(n)),
  COLLATIONS(n -> "SELECT 'a'" + " COLLATE rtrim".repeat(n)),
  SUBQUERIES(n -> "SELECT * FROM (".repeat(n) + "SELECT 1" + ")".repeat(n)),
  SCALAR_SUBQUERIES(n -> "SELECT (".repeat(n) + "SELECT 1" + ")".repeat(n)),
  WINDOWS(n -> "SELECT " + list(n, ",", i -> "sum(1) OVER (ROWS " + i + " PRECEDING)")),
  CHAIN_OF_WITH(n -> "WITH c0 AS (SELECT 1 a)"
      + list(n, "", i -> ",c" + (i + 1) + " AS (SELECT a FROM c" + i + " LIMIT 1)")
      + " SELECT * FROM c" + n),
  OPERATORS_THROUGH_WITH(n -> "WITH c0 AS (SELECT random() a)"
      + list(
          n / 500,
          "",
          i -> ",c" + (i + 1) + " AS (SELECT a" + "|1".repeat(500) + " a FROM c" + i + ")")
      + " SELECT a > 0 OR 1 FROM c" + n / 500),
  JSON_DEPTH(n ->
      "SELECT length(json(printf('%%.*c', %d, '[') || printf('%%.*c', %1$d, ']')))".formatted(n)),
  LIKE_PATTERN(n -> "SELECT '" + "a".repeat(n) + "' LIKE '" + "%a".repeat(n) + "'"),
  GLOB_PATTERN(n -> "SELECT '" + "a".repeat(n) + "' GLOB '" + "*a".repeat(n) + "'"),
  CHAIN_OF_VIEWS(
      n -> "CREATE VIEW v0 AS SELECT 1 a;"
          + list(n, ";", i -> "CREATE VIEW v" + (i + 1) + " AS SELECT a FROM v" + i + " LIMIT 1"),
      n -> "SELECT * FROM v" + n),
  COMPOUNDS_THROUGH_VIEWS(
      n -> "CREATE VIEW v0 AS SELECT 1;"
          + list(
              n / 400 + 1,
              ";",
              i -> "CREATE VIEW v" + (i + 1) + " AS SELECT * FROM v" + i + " UNION VALUES (1)"
                  + " UNION VALUES (1)".repeat(400)),
      n -> "SELECT * FROM v" + (n / 400 + 1)),
  STORED_COLLATIONS(
      n -> "CREATE VIEW v AS SELECT 'a'" + " COLLATE rtrim".repeat(n), n -> "SELECT 1"),
  STORED_OPERATORS(n -> "CREATE VIEW v AS SELECT " + nested(n), n -> "SELECT 1"),
  STORED_TRIGGER(
      n -> "CREATE TABLE t (a); CREATE TRIGGER r INSERT ON t BEGIN SELECT " + nested(n) + "; END",
      n -> "SELECT 1"),
  CHAIN_OF_COLUMNS(n -> generated(n, 1), n -> "SELECT c" + n + " FROM t"),
  OPERATORS_THROUGH_COLUMNS(n -> generated(30, n), n -> "SELECT c30 FROM t"),
  CHAIN_OF_TRIGGERS(
      n -> list(n + 1, ";", i -> "CREATE TABLE t" + i + " (a)") + ";"
          + list(
              n,
              ";",
              i -> "CREATE TRIGGER r%d INSERT ON t%1$d BEGIN INSERT INTO t%d VALUES (1); END"
                  .formatted(i, i + 1)),
      n -> "INSERT INTO t0 VALUES (1)"),
  CASCADE_OF_TABLES(
      n -> "CREATE TABLE t0 (a INTEGER PRIMARY KEY); INSERT INTO t0 VALUES (1);"
          + list(
              n,
              ";",
              i -> "CREATE TABLE t%d (a INTEGER PRIMARY KEY REFERENCES t%d ON DELETE CASCADE)"
                  .formatted(i + 1, i)),
      n -> "DELETE FROM t0"),
  CASCADE_OF_ROWS(
      n ->
          "CREATE TABLE t (a INTEGER PRIMARY KEY, b REFERENCES t ON DELETE CASCADE); CREATE INDEX i ON t (b);"
              + "WITH RECURSIVE c(a) AS (SELECT 1 UNION ALL SELECT a + 1 FROM c LIMIT " + n
              + ") INSERT INTO t SELECT a, nullif(a - 1, 0) FROM c",
      n -> "DELETE FROM t WHERE a = 1");

  final IntFunction<String> schema;
  final IntFunction<String> query;

  RecursiveForm(IntFunction<String> query) {
    this(n -> "", query);
  }

  RecursiveForm(IntFunction<String> schema, IntFunction<String> query) {
    this.schema = schema;
    this.query = query;
  }

  private static String insert(int rows, String computed) {
    return "INSERT INTO t VALUES "
        + list(rows, ",", i -> i % 2 == 0 ? "(1)" : "(" + computed + ")");
  }

  private static String nested(int operators) {
    int selects = operators / 900 + 1;
    return "(SELECT * FROM (SELECT ".repeat(selects) + "1"
        + ("))" + "|1".repeat(900)).repeat(selects);
  }

  private static String generated(int columns, int operators) {
    return "CREATE TABLE t (c0"
        + list(columns, "", i -> ",c" + (i + 1) + " AS (c" + i + "|1".repeat(operators) + ")")
        + "); INSERT INTO t VALUES (1)";
  }

  private static String count(String rows) {
    return "SELECT count(*) FROM (" + rows + ")";
  }

  private static String list(int size, String separator, IntFunction<String> item) {
    return IntStream.range(0, size).mapToObj(item).collect(joining(separator));
  }
}
