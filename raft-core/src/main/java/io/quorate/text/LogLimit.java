// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Writes at most one line per second to the program's log. Otherwise other servers and clients
 * could fill the disk with such lines. The next line contains the number of lines that were left
 * out.
 *
 * <p>Use one object for each kind of line. Any thread may use it.
 */
public final class LogLimit {
  private final LongSupplier clock;
  private final LogRateLimit budget;

  /** Creates a limit for one kind of line. */
  public LogLimit() {
    this(System::nanoTime);
  }

  LogLimit(LongSupplier clock) {
    this.clock = clock;
    this.budget = new LogRateLimit(1, clock.getAsLong());
  }

  /**
   * Writes a line, unless the previous line is less than a second old.
   *
   * @param line callback that writes the line. It must append its argument, which is empty or
   *     contains the number of lines that were left out.
   */
  public void log(Consumer<String> line) {
    String end = budget.take(clock.getAsLong());
    if (end != null) {
      line.accept(end);
    }
  }
}
