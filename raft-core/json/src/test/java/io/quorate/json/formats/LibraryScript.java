// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.formats;

import static io.quorate.json.formats.Library.Medium.AUDIO;
import static io.quorate.json.formats.Library.Medium.PRINT;

import io.quorate.json.formats.LibraryCommand.Abort;
import io.quorate.json.formats.LibraryCommand.Acquire;
import io.quorate.json.formats.LibraryCommand.AddMeter;
import io.quorate.json.formats.LibraryCommand.Alias;
import io.quorate.json.formats.LibraryCommand.Ask;
import io.quorate.json.formats.LibraryCommand.Count;
import io.quorate.json.formats.LibraryCommand.Enrol;
import io.quorate.json.formats.LibraryCommand.Fine;
import io.quorate.json.formats.LibraryCommand.Lend;
import io.quorate.json.formats.LibraryCommand.MoveShelf;
import io.quorate.json.formats.LibraryCommand.Remind;
import io.quorate.json.formats.LibraryCommand.Rename;
import io.quorate.json.formats.LibraryCommand.ServeNext;
import io.quorate.json.formats.LibraryCommand.Settle;
import io.quorate.json.formats.LibraryCommand.Shelve;
import io.quorate.json.formats.LibraryCommand.Survey;
import io.quorate.json.formats.LibraryCommand.Waive;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The commands for a {@link Library}, in rounds. Each round also changes what earlier ones left.
 */
final class LibraryScript {
  /** The time of the loans that end within their round. */
  static final Duration SHORT = Duration.ofMillis(20);

  private static final Duration FOR_EVER = Duration.ofDays(36_500);

  private LibraryScript() {}

  /** Returns commands that can be replayed and stored under the rules of preview 9 too. */
  static List<LibraryCommand<?>> round(int round) {
    List<String> isbns = named(round, "978-3", "0-14", "88-07", "2-07");
    List<String> names = named(round, "zoe", "max", "uma", "ida", "abe", "tom", "\u00e9va");
    String shelf = "shelf-" + round;
    return List.of(
        new Survey(),
        new Enrol(names),
        new Acquire(isbns.get(0), "woolf", PRINT, List.of("novel", "classic", "english", "used")),
        new Acquire(isbns.get(1), "eco", AUDIO, List.of("mystery", "abbey", "long")),
        new Acquire(isbns.get(2), "woolf", PRINT, List.of()),
        new Acquire(isbns.get(3), "camus", PRINT, List.of("short", "french")),
        new ServeNext(),
        new Fine(fines(names.subList(0, 5))),
        new Waive(new BigDecimal("4.10")),
        new Shelve(shelf, List.of("orlando", "the fall", "baudolino", "flush", "orlando")),
        new Shelve(shelf, List.of("exile", "a room")),
        new MoveShelf(shelf, shelf, "attic"),
        new Shelve("shelf-1", named(round, "numero zero", "jacob")),
        new Ask("a-" + round),
        new Ask("b-" + round),
        new Remind("a-" + round),
        new Remind("a-1"),
        new Settle("b-" + round),
        new Rename("woolf", "virginia-" + round),
        new Lend(names.get(0), isbns.subList(0, 3), SHORT),
        new ServeNext(),
        new Lend(names.get(1), List.of(isbns.get(3), "0-14-1"), FOR_EVER),
        new Lend(names.get(2), List.of(isbns.get(0), "unknown"), FOR_EVER),
        new Abort("refused-" + round, /* isRefused= */ true),
        new Survey(),
        new Shelve("empty", List.of()), // It throws after a change and an event.
        new Enrol(named(round, "pia", "ben")),
        new ServeNext(),
        new Survey());
  }

  /**
   * Returns a round with further commands that need transactions. Under the rules of preview 9,
   * their sharing would fail the snapshots, and their rollback would reorder hash tables.
   */
  static List<LibraryCommand<?>> roundOfTransactions(int round) {
    List<LibraryCommand<?>> commands = new ArrayList<>(round(round));
    commands.addAll(List.of(
        new Abort("thrown-" + round, /* isRefused= */ false),
        new AddMeter("door-" + round),
        new Count(0),
        new Count(2 * round - 1),
        new Alias("0-14-" + round, "alias"),
        new MoveShelf("shelf-" + round, "annex", "cellar"),
        new Survey()));
    return commands;
  }

  private static List<String> named(int round, String... names) {
    return Stream.of(names).map(name -> name + "-" + round).toList();
  }

  private static Map<String, BigDecimal> fines(List<String> names) {
    Map<String, BigDecimal> fines = new LinkedHashMap<>();
    names.forEach(name -> fines.put(name, BigDecimal.valueOf(150 + 25L * fines.size(), 2)));
    return fines;
  }
}
