// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** The log of all threads, from now until the close. */
final class Warnings implements AutoCloseable {
  private final PrintStream before = System.err;
  private final ByteArrayOutputStream lines = new ByteArrayOutputStream();

  Warnings() {
    System.setErr(new PrintStream(lines, true, UTF_8));
  }

  String text() {
    return lines.toString(UTF_8);
  }

  @Override
  public void close() {
    System.setErr(before);
  }
}
