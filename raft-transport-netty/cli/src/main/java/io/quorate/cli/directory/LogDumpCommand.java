// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.console.UsageException;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code log dump}. */
@Command(
    name = "dump",
    description = "Prints one entry a line: index, term, kind, time, size, and the content as text"
        + " or in hexadecimal digits.")
final class LogDumpCommand extends DirectoryCommand {
  /** Number of bytes to read at once. */
  private static final long PART_BYTES = 1 << 20;

  /** Number of characters after which a content ends, unless the output is JSON. */
  private static final int MAX_TEXT = 200;

  @Option(
      names = "--from",
      paramLabel = "INDEX",
      description = "First entry to print. Default: the first one of the log.")
  private @Nullable Long from;

  @Option(
      names = "--to",
      paramLabel = "INDEX",
      description = "Last entry to print. Default: the last one of the log.")
  private @Nullable Long to;

  @Override
  public Integer call() throws IOException {
    try (StoppedServer server = StoppedServer.openUntilDamage(directory)) {
      if (server.log().log(group()).isEmpty()) {
        server.requireWholeLog();
      }
      RecoveredLog log = log(server);
      long first = log.base().lastIncluded().index() + 1;
      long next = from == null ? first : Math.max(first, from);
      long last = to == null ? log.lastIndex() : Math.min(log.lastIndex(), to);
      if (next > last && (from != null || to != null)) {
        if (next > log.lastIndex()) {
          server.requireWholeLog();
        }
        throw new UsageException("no entry is in this range: " + extent(first, log.lastIndex()));
      }
      if (next > last || (from != null && Math.max(1, from) < first)) {
        output.warn(extent(first, log.lastIndex()) + ".");
      }
      long partBytes = PART_BYTES;
      while (next <= last) {
        try {
          List<LogEntry> entries =
              server.log().entries(group(), next, partBytes == 1 ? next : last, partBytes);
          entries.forEach(this::print);
          next += entries.size();
        } catch (IOException e) {
          if (partBytes == 1) {
            throw e;
          }
          partBytes = 1; // The entries before the damaged one are readable.
        }
      }
      if (to == null || to > log.lastIndex()) {
        server.requireWholeLog();
      }
    }
    return 0;
  }

  private static String extent(long first, long last) {
    return (first > last
            ? "the log has no entries"
            : "the log has the entries " + first + " to " + last)
        + (first > 1 ? ", and a snapshot has replaced those up to " + (first - 1) : "");
  }

  private void print(LogEntry entry) {
    String content = EntryContent.of(entry);
    String kind = EntryContent.kind(entry);
    String time = entry.time() == 0 ? "-" : Instant.ofEpochMilli(entry.time()).toString();
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("index", entry.index());
    map.put("term", entry.term());
    map.put("kind", kind);
    map.put("time", time);
    map.put("size", entry.payload().size());
    map.put("content", content);
    output.print(
        map,
        String.format(
                Locale.ROOT,
                "%d t%d %s %s %d B %s",
                entry.index(),
                entry.term(),
                kind,
                time,
                entry.payload().size(),
                content.length() > MAX_TEXT ? content.substring(0, MAX_TEXT) + "…" : content)
            .stripTrailing());
  }
}
