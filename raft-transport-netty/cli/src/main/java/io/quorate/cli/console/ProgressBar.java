// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import java.io.Console;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/** A line on the terminal that shows how many steps are done. Closing it erases the line. */
public final class ProgressBar implements AutoCloseable {
  private static final int WIDTH = 30;

  private final @Nullable PrintWriter terminal;
  private final String title;
  private final int total;
  private int done;
  private int length;

  /** Creates a bar, which draws nothing if the terminal is null. */
  public ProgressBar(@Nullable PrintWriter terminal, String title, int total) {
    this.terminal = total > 1 ? terminal : null;
    this.title = title;
    this.total = total;
    draw();
  }

  /** Returns whether a person reads the output. */
  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null without a terminal.
  static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal() && !"dumb".equals(System.getenv("TERM"));
  }

  /** Counts one more step as done. */
  public void step() {
    done++;
    if (done * 200L / total != (done - 1) * 200L / total) {
      draw();
    }
  }

  private void draw() {
    if (terminal != null) {
      int filled = (int) ((long) WIDTH * done / total);
      String line = title + " [" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] " + done
          + "/" + total;
      length = line.length();
      terminal.print("\r" + line);
      terminal.flush();
    }
  }

  @Override
  public void close() {
    if (terminal != null) {
      terminal.print("\r" + " ".repeat(length) + "\r");
      terminal.flush();
    }
  }
}
