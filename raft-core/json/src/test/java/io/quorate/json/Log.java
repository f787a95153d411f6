// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** The log of a piece of code. */
final class Log {
  private Log() {}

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
