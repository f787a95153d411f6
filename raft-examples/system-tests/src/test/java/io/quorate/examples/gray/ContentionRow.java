// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A row of the table about bystanders and overload. Each one runs in a process of its own. */
enum ContentionRow {
  LARGE,
  LISTENER,
  SLOW_CALL,
  BULK,
  BURST_LEADER,
  BURST_FOLLOWER,
  BURST_CLIENT,
  BURST_TRANSFER;

  static final String HEADER = "| row | measured | promises |\n|---|---|---|";
  static final String KEPT = "| kept |";

  /** The figures of a row. Only counts decide about a promise, because the machine may be busy. */
  record Measurement(String figures, boolean hasCauseArisen, boolean isKept) {
    String verdict() {
      if (!isKept) {
        return "| BROKEN |";
      }
      return hasCauseArisen ? KEPT : "| THE CAUSE DID NOT ARISE |";
    }
  }

  /** Reads {@code all}, or names with commas between them. */
  static List<ContentionRow> parse(String rows) {
    return rows.equals("all")
        ? List.of(values())
        : Stream.of(rows.toUpperCase(Locale.ROOT).split(",", -1))
            .map(ContentionRow::valueOf)
            .toList();
  }

  /** Returns whether the row mostly waits, so that others can run beside it. */
  boolean isBurst() {
    return compareTo(BURST_LEADER) >= 0;
  }

  private Measurement measure() throws Exception {
    return switch (this) {
      case LARGE -> Bystanders.besideLargeCommand();
      case LISTENER -> Bystanders.besideBlockedListeners();
      case SLOW_CALL -> Bystanders.afterSlowCall();
      case BULK -> Bursts.bulkThroughFollower();
      case BURST_LEADER, BURST_FOLLOWER, BURST_CLIENT, BURST_TRANSFER -> Bursts.overload(this);
    };
  }

  /** Takes the name of a row, and prints its line of the table. */
  public static void main(String[] args) {
    try {
      Measurement measured = valueOf(args[0]).measure();
      System.out.println("| " + args[0].toLowerCase(Locale.ROOT) + " | " + measured.figures + " "
          + measured.verdict());
      Runtime.getRuntime().halt(0);
    } catch (Exception | AssertionError e) {
      e.printStackTrace(System.out);
      Runtime.getRuntime().halt(1);
    }
  }
}
