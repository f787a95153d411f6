// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.map;

import io.quorate.cli.console.Table;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import io.quorate.structures.Versioned;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code map list}. */
@Command(
    name = "list",
    description = "Shows a page of the entries, in the order of their keys, or of the maps.")
final class MapListCommand extends MapSubcommand {
  /** Size of the values from which a page ends. */
  private static final int MAX_PAGE_BYTES = 4 << 20;

  private static final int MAX_SHOWN_BYTES = 200;
  private static final int READS_IN_FLIGHT = 8;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "MAP",
      description = "Name of the map. Default: show the names of the maps that have entries.")
  private @Nullable String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "Show only the keys that begin with this text.")
  private String typedPrefix = "";

  @Option(names = "--after", paramLabel = "KEY", description = "Last key of the previous page.")
  private String typedAfter = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "100",
      description = "Largest number of entries, up to 1000. Default: 100.")
  private int limit;

  @Override
  int runOn(Structures structures) {
    if (name == null) {
      listMaps(structures);
    } else {
      listEntries(map(structures, name));
    }
    return 0;
  }

  private void listMaps(Structures structures) {
    List<String> names = structures.mapNames(text(typedAfter), limit);
    String last = names.isEmpty() ? null : names.getLast();
    Table table = new Table("MAP");
    names.forEach(map -> table.add(Escapes.format(map)));
    print(
        "maps",
        names,
        names.isEmpty() ? "No maps." : table.toString(),
        last == null || structures.mapNames(last, 1).isEmpty() ? null : last);
  }

  private void listEntries(ReplicatedMap<Bytes> map) {
    String prefix = text(typedPrefix);
    NavigableMap<String, Versioned<Bytes>> page =
        read(map, keys(map, prefix, text(typedAfter), limit));
    String next =
        page.isEmpty() || keys(map, prefix, page.lastKey(), 1).isEmpty() ? null : page.lastKey();
    Table table = new Table("KEY", "VALUE");
    List<Map<String, ?>> entries = new ArrayList<>();
    page.forEach((key, state) -> {
      Bytes value = state.value();
      if (value != null) { // The key may have been removed since it was listed.
        table.add(Escapes.format(key), abbreviate(value));
        entries.add(json(key, state));
      }
    });
    print("entries", entries, entries.isEmpty() ? "No entries." : table.toString(), next);
  }

  private void print(String kind, List<?> page, String text, @Nullable String next) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put(kind, page);
    json.put("next", next);
    output.print(json, text);
    if (next != null) {
      String shown = Escapes.format(next).replace("'", "\\x27");
      output.note(
          "For the next page, add --after='" + shown + (shown.equals(next) ? "'" : "' --escaped"));
    }
  }

  private static List<String> keys(ReplicatedMap<Bytes> map, String prefix, String after, int max) {
    boolean isFirstPage = after.compareTo(prefix) < 0;
    List<String> keys = new ArrayList<>(map.keys(isFirstPage ? prefix : after, max));
    if (isFirstPage && map.containsKey(prefix)) {
      keys.add(0, prefix);
    }
    return keys.stream().filter(key -> key.startsWith(prefix)).limit(max).toList();
  }

  /** Reads the values of these keys, or of the first ones if the values are large. */
  private static NavigableMap<String, Versioned<Bytes>> read(
      ReplicatedMap<Bytes> map, List<String> keys) {
    NavigableMap<String, Versioned<Bytes>> page = new TreeMap<>();
    long bytes = 0;
    while (page.size() < keys.size() && bytes < MAX_PAGE_BYTES) {
      for (var read : keys.stream()
          .skip(page.size())
          .limit(READS_IN_FLIGHT)
          .map(map::getVersionedAsync)
          .toList()) {
        Versioned<Bytes> state = Waits.join(read);
        page.put(keys.get(page.size()), state);
        bytes += state.value() == null ? 0 : state.value().size();
      }
    }
    return page;
  }

  private static String abbreviate(Bytes value) {
    if (value.size() <= MAX_SHOWN_BYTES) {
      return Escapes.format(value);
    }
    // A cut within a character would turn the whole text into bytes.
    int end = MAX_SHOWN_BYTES;
    while (end > MAX_SHOWN_BYTES - 3 && (value.asByteBuffer().slice().get(end) & 0xC0) == 0x80) {
      end--;
    }
    return Escapes.format(value.until(end)) + "... (" + value.size() + " bytes)";
  }
}
