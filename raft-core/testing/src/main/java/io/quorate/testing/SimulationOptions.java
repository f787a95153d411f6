// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Command line of {@link SimulationMain}.
 *
 * @param first the first seed
 * @param last the last seed
 * @param nodes the number of voters at the start, or 0 if the seed decides
 * @param plan the file of the plan to play in place of seeds
 * @param flags the options without a value, such as {@code --trace}
 */
record SimulationOptions(
    long first, long last, int nodes, @Nullable Path plan, Set<String> flags) {
  static final String USAGE =
      "usage: SimulationMain {--seeds 1..1000 [--nodes 5] | --plan FILE} [--shrink] [--trace]"
          + " [--hashes] [--table | --json] [--fail-fast]";

  private static final Set<String> FLAGS =
      Set.of("--shrink", "--trace", "--hashes", "--table", "--json", "--fail-fast");
  private static final Pattern SEEDS = Pattern.compile("(\\d{1,18})\\.\\.(\\d{1,18})");
  private static final int MAX_NODES = 9;

  /**
   * Reads a command line.
   *
   * @throws IllegalArgumentException if an option is wrong; the message says which one
   */
  static SimulationOptions parse(String[] arguments) {
    long first = 0;
    long last = -1;
    int nodes = 0;
    Path plan = null;
    Set<String> flags = new TreeSet<>();
    for (int i = 0; i < arguments.length; i++) {
      switch (arguments[i]) {
        case "--seeds" -> {
          Matcher range = SEEDS.matcher(value(arguments, ++i));
          if (!range.matches()) {
            throw new IllegalArgumentException(
                "'" + arguments[i] + "' is not a range like 1..1000");
          }
          first = Long.parseLong(range.group(1));
          last = Long.parseLong(range.group(2));
          if (last < first) {
            throw new IllegalArgumentException("the range " + arguments[i] + " is empty");
          }
        }
        case "--nodes" -> nodes = nodes(value(arguments, ++i));
        case "--plan" -> plan = Path.of(value(arguments, ++i));
        default -> {
          if (!FLAGS.contains(arguments[i])) {
            throw new IllegalArgumentException("unknown option " + arguments[i]);
          }
          flags.add(arguments[i]);
        }
      }
    }
    if ((plan == null) == (last < 0)) {
      throw new IllegalArgumentException("give either --seeds or --plan");
    }
    return new SimulationOptions(first, last, nodes, plan, flags);
  }

  /** Returns whether the command line contains this option without a value. */
  boolean has(String flag) {
    return flags.contains(flag);
  }

  private static String value(String[] arguments, int i) {
    if (i >= arguments.length) {
      throw new IllegalArgumentException(arguments[i - 1] + " needs a value");
    }
    return arguments[i];
  }

  private static int nodes(String text) {
    if (!text.matches("\\d") || text.equals("0") || Integer.parseInt(text) > MAX_NODES) {
      throw new IllegalArgumentException("--nodes must be 1 to " + MAX_NODES + ", not " + text);
    }
    return Integer.parseInt(text);
  }
}
