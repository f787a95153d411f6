// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.Objects.requireNonNull;

import io.quorate.compatibility.sql.SqlConsole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The life of one database as lines for a {@link SqlConsole}, drawn from a grammar. */
final class RandomSql {
  static final int COMMANDS = 200;

  private static final Path GRAMMAR = Path.of("src/test/resources/random-sql.txt");
  private static final Pattern CHOICE = Pattern.compile(" +(?:(\\d+)\\* )?(.*)");
  private static final Pattern REFERENCE = Pattern.compile("\\{(=?)(\\w+)}");

  /** Equal times meet what a command has cached, and leaps move the present through the rows. */
  private static final List<Duration> PAUSES = List.of(
      Duration.ZERO,
      Duration.ofMillis(1),
      Duration.ofMillis(700),
      Duration.ofHours(5),
      Duration.ofDays(3));

  private final Map<String, List<String>> rules = new HashMap<>();
  private final Map<String, String> repeated = new HashMap<>();
  private final Random random;

  private RandomSql(long seed) throws IOException {
    random = new Random(new Random(seed).nextLong());
    List<String> choices = new ArrayList<>();
    for (String line : Files.readAllLines(GRAMMAR)) {
      Matcher choice = CHOICE.matcher(line);
      if (choice.matches()) {
        int weight = choice.group(1) == null ? 1 : Integer.parseInt(choice.group(1));
        choices.addAll(Collections.nCopies(weight, choice.group(2)));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        choices = new ArrayList<>();
        rules.put(line, choices);
      }
    }
  }

  /** Returns the commands that create and fill the tables, and {@link #COMMANDS} random ones. */
  static List<String> script(long seed) throws IOException {
    return new RandomSql(seed).script();
  }

  private List<String> script() {
    List<String> commands = new ArrayList<>(choices("start"));
    for (int i = 0; i < COMMANDS; i++) {
      commands.add(
          String.join(" ;; ", Collections.nCopies(pick(List.of(1, 1, 1, 2, 2, 4)), "{statement}")));
    }
    List<String> lines = new ArrayList<>();
    Instant time = Instant.parse("2001-02-03T04:05:06.789Z");
    for (int i = 0; i < commands.size(); i++) {
      time = time.plus(pick(PAUSES));
      repeated.clear();
      lines.add((i + 1) + " " + time + " " + expand(commands.get(i)));
      if (random.nextInt(8) == 0) {
        lines.add(pick(List.of("commit", "commit", "commit", "commit", "restart", "restore")));
      }
    }
    lines.add("commit");
    return lines;
  }

  private String expand(String text) {
    return REFERENCE.matcher(text).replaceAll(reference -> {
      String name = reference.group(2);
      String choice = Character.isDigit(name.charAt(0))
          ? String.valueOf(random.nextInt(Integer.parseInt(name)))
          : expand(pick(choices(name)));
      return Matcher.quoteReplacement(
          reference.group(1).isEmpty() ? choice : repeated.computeIfAbsent(name, _ -> choice));
    });
  }

  private List<String> choices(String rule) {
    return requireNonNull(rules.get(rule), rule);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
