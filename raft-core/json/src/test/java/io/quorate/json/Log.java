// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;

/** The log of a piece of code. */
final class Log {
  private Log() {}

  /** Returns the messages of one logger's warnings. */
  static List<String> warningsOf(Class<?> logger, Runnable code) {
    String before = " WARN " + logger.getName() + " - ";
    return of(code)
        .lines()
        .filter(line -> line.contains(before))
        .map(line -> line.substring(line.indexOf(before) + before.length()))
        .toList();
  }

  static String of(Runnable code) {
    PrintStream before = System.err;
    var lines = new ByteArrayOutputStream();
    System.setErr(new PrintStream(lines, true, UTF_8));
    try {
      code.run();
    } finally {
      System.setErr(before);
    }
    return lines.toString(UTF_8);
  }
}
