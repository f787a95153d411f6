// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;

/**
 * The result of a command.
 *
 * @param code exit code
 * @param out text on the standard output
 * @param err text on the standard error
 */
record Run(int code, String out, String err) {
  /** Runs a command in this process. */
  static Run of(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code = Quorate.commandLine(args)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(args);
    return new Run(code, out.toString(), err.toString());
  }

  /** Runs a command that reads this line from the standard input. */
  static Run answering(String line, String... command) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream((line + "\n").getBytes(StandardCharsets.US_ASCII)));
    try {
      return of(command);
    } finally {
      System.setIn(before);
    }
  }
}
