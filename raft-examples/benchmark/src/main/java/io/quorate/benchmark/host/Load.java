// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

/**
 * The requests of a measurement.
 *
 * @param amount number of requests in flight, or in each second
 * @param commandBytes size of each command
 */
public record Load(Kind kind, int amount, int commandBytes) {
  /** The rule for the start of a request. */
  public enum Kind {
    /** A request starts when another one ends. */
    IN_FLIGHT,
    /** Requests are due at a fixed rate. */
    PER_SECOND
  }

  public static Load inFlight(int requests, int commandBytes) {
    return new Load(Kind.IN_FLIGHT, requests, commandBytes);
  }

  public static Load perSecond(int requests, int commandBytes) {
    return new Load(Kind.PER_SECOND, requests, commandBytes);
  }

  /** Returns the part of this load for one of several generators. Its amount may be 0. */
  public Load share(int generator, int generators) {
    return new Load(kind, (amount + generators - 1 - generator) / generators, commandBytes);
  }

  public String title() {
    return switch (kind) {
      case IN_FLIGHT -> commandBytes + " B x " + amount;
      case PER_SECOND -> commandBytes + " B at " + amount + "/s";
    };
  }

  /** Returns one line of text that {@link #parse} reads in another process. */
  public String toLine() {
    return kind + " " + amount + " " + commandBytes;
  }

  static Load parse(String line) {
    String[] words = line.split(" ", -1);
    return new Load(Kind.valueOf(words[0]), Integer.parseInt(words[1]), Integer.parseInt(words[2]));
  }
}
