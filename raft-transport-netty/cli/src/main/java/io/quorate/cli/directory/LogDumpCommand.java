// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.console.Json;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.log.StoppedLog;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.spi.disk.DirectoryInUseException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code log dump}. */
@Command(
    name = "dump",
    description = "Prints one entry a line: index, term, kind, time, size, and the content as JSON,"
        + " text or hexadecimal digits. Without --json, a failed command has a mark.")
final class LogDumpCommand extends DirectoryCommand {
  /** Number of bytes to read at once. */
  private static final long PART_BYTES = 1 << 20;

  /** Number of characters that are worth a write. */
  private static final int PRINTED_CHARS = 1 << 16;

  /** Number of times that the log of a running server is opened before a failure counts. */
  private static final int MAX_ATTEMPTS = 20;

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

  @Option(
      names = "--running",
      description = "Read the log of a running server, whose last entries may be uncommitted.")
  private boolean isRunning;

  /** The next entry to print, or 0 until the range is known. It outlasts an attempt. */
  private long next;

  /** The check that throws the damage before which a log has ended. */
  private interface DamageCheck {
    void requireWholeLog() throws IOException;
  }

  @Override
  public Integer call() throws IOException {
    if (isRunning) {
      dumpRunning();
      return 0;
    }
    try (StoppedServer server = StoppedServer.openUntilDamage(directory)) {
      dump(server.log(), server.id().toString(), server::requireWholeLog);
    } catch (DirectoryInUseException e) {
      throw new IOException(Output.reasonOf(e) + ", or add --running", e);
    }
    return 0;
  }

  /**
   * Opens the log again after a failure, because a file that the server is writing, has deleted or
   * uses for a new segment looks damaged. No wrong entry can come from such a file, because each
   * record has a checksum and names its segment's life.
   */
  private void dumpRunning() throws IOException {
    for (int attempt = 1; ; attempt++) {
      List<IOException> damage = new ArrayList<>();
      try (StoppedLog logs = StoppedLog.openUnlocked(directory.resolve("log"), damage::add)) {
        dump(logs, directory.toString(), () -> {
          if (!damage.isEmpty()) {
            throw damage.get(0);
          }
        });
        return;
      } catch (IOException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private void dump(StoppedLog logs, String owner, DamageCheck check) throws IOException {
    if (logs.log(group()).isEmpty()) {
      check.requireWholeLog();
    }
    RecoveredLog log = log(logs, owner, group());
    long first = log.base().lastIncluded().index() + 1;
    long last = to == null ? log.lastIndex() : Math.min(log.lastIndex(), to);
    if (next == 0) {
      next = start(first, last, log, check);
    } else if (next < first) {
      long gapEnd = Math.min(first - 1, last);
      output.warn("the entries " + next + " to " + gapEnd + " were compacted meanwhile.");
      next = first;
    }
    Map<Long, String> marks = marksOf(log);
    long partBytes = PART_BYTES;
    while (next <= last) {
      try {
        List<LogEntry> entries =
            logs.entries(group(), next, partBytes == 1 ? next : last, partBytes);
        print(entries, marks);
        next += entries.size();
      } catch (IOException e) {
        if (partBytes == 1) {
          throw e;
        }
        partBytes = 1; // The entries before the damaged one are readable.
      }
    }
    if (to == null || to > log.lastIndex()) {
      check.requireWholeLog();
    }
  }

  /** Returns the first entry to print, and says so if the log lacks a part of the range. */
  private long start(long first, long last, RecoveredLog log, DamageCheck check)
      throws IOException {
    long start = from == null ? first : Math.max(first, from);
    if (start > last && (from != null || to != null)) {
      if (start > log.lastIndex()) {
        check.requireWholeLog();
      }
      throw new UsageException("no entry is in this range: " + extent(first, log.lastIndex()));
    }
    if (start > last || (from != null && Math.max(1, from) < first)) {
      output.warn(extent(first, log.lastIndex()) + ".");
    }
    return start;
  }

  /** Returns the marks of the failed commands. The first outcome of a command counts. */
  private static Map<Long, String> marksOf(RecoveredLog log) {
    Map<Long, String> marks = new HashMap<>();
    for (LogEntry entry : log.controlEntries()) {
      if (CommandOutcome.isIn(entry)) {
        CommandOutcome outcome = CommandOutcome.of(entry);
        marks.putIfAbsent(outcome.index(), outcome.failsCommand() ? " [failed]" : "");
      }
    }
    marks.putIfAbsent(log.hardState().failedIndex(), " [failed here, undecided]");
    return marks;
  }

  private static String extent(long first, long last) {
    return (first > last
            ? "the log has no entries"
            : "the log has the entries " + first + " to " + last)
        + (first > 1 ? ", and a snapshot has replaced those up to " + (first - 1) : "");
  }

  /** Prints many lines at once, because a write for each would take most of the time. */
  private void print(List<LogEntry> entries, Map<Long, String> marks) {
    StringBuilder lines = new StringBuilder();
    try {
      for (LogEntry entry : entries) {
        lines.append(lineOf(entry, marks.getOrDefault(entry.index(), "")));
        lines.append(System.lineSeparator());
        if (lines.length() >= PRINTED_CHARS) {
          output.printPart(lines.toString());
          lines.setLength(0);
        }
      }
    } finally {
      output.printPart(lines.toString());
    }
  }

  private String lineOf(LogEntry entry, String mark) {
    String kind = EntryContent.kind(entry);
    String time = entry.time() == 0 ? "-" : Instant.ofEpochMilli(entry.time()).toString();
    int size = entry.payload().size();
    if (!output.isJson()) {
      return (entry.index() + " t" + entry.term() + " " + kind + " " + time + " " + size + " B "
              + EntryContent.forPeople(entry) + mark)
          .stripTrailing();
    }
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("index", entry.index());
    map.put("term", entry.term());
    map.put("kind", kind);
    map.put("time", time);
    map.put("size", size);
    map.put("content", EntryContent.of(entry));
    return Json.of(map);
  }
}
