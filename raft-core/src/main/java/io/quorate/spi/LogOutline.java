// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calculates what a log looks like after a write, without storing its entries. Implementations of
 * {@link LogStorage} use it for two things: to refuse an invalid write before they store any part
 * of the write, and to answer {@link LogStorage#recover} from memory.
 *
 * <p>All methods are pure functions, which any thread may call.
 */
public final class LogOutline {
  /** Largest size of the {@link LogStorage#facts} of one group, in every release. */
  public static final int MAX_FACTS_BYTES = 16 << 10;

  private LogOutline() {}

  /**
   * One write of a batch and its effect.
   *
   * @param before log of the group before the write, or null if nothing was ever written for it
   * @param after log of the group after the write
   */
  public record Step(LogWrite write, @Nullable RecoveredLog before, RecoveredLog after) {
    /** Returns whether the log now begins earlier than before. */
    public boolean movesBaseBack() {
      return before != null
          && after.base().lastIncluded().index() < before.base().lastIncluded().index();
    }
  }

  /**
   * Returns the effect of each write in a batch.
   *
   * @param stored function that returns the stored log of a group, or null if there is none
   * @throws IllegalArgumentException if {@link #after} refuses one of the writes
   */
  public static List<Step> steps(
      List<LogWrite> batch, Function<GroupId, @Nullable RecoveredLog> stored) {
    List<Step> steps = new ArrayList<>(batch.size());
    Map<GroupId, RecoveredLog> logs = new HashMap<>();
    for (LogWrite write : batch) {
      RecoveredLog earlier = logs.get(write.group());
      RecoveredLog before = earlier != null ? earlier : stored.apply(write.group());
      RecoveredLog after = after(before, write);
      steps.add(new Step(write, before, after));
      logs.put(write.group(), after);
    }
    return steps;
  }

  /**
   * Checks that a batch has a write for each group with new facts, and that the facts are not too
   * large; see {@link LogStorage#writeWithFacts}.
   *
   * @throws IllegalArgumentException if a write is missing, or if facts exceed
   *     {@link #MAX_FACTS_BYTES}
   */
  public static void requireWrites(List<LogWrite> batch, Map<GroupId, Bytes> facts) {
    if (facts.isEmpty()) {
      return;
    }
    facts.forEach((group, bytes) -> {
      if (bytes.size() > MAX_FACTS_BYTES) {
        throw new IllegalArgumentException("the facts of " + group + " have " + bytes
            + ", but may have " + MAX_FACTS_BYTES + " B");
      }
    });
    Set<GroupId> missing = new TreeSet<>(facts.keySet());
    batch.forEach(write -> missing.remove(write.group()));
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException("the batch has facts but no write for " + missing);
    }
  }

  /**
   * Returns the log of a group after a write.
   *
   * @param before log before the write, or null if nothing was ever written for this group. The
   *     write then starts with an empty log.
   * @throws IllegalArgumentException if the new entries do not follow the remaining ones, or if
   *     their terms decrease
   */
  public static RecoveredLog after(@Nullable RecoveredLog before, LogWrite write) {
    RecoveredLog log = before != null ? before : RecoveredLog.bootstrap(ClusterConfiguration.EMPTY);
    HardState hardState = write.hardState() != null ? write.hardState() : log.hardState();
    log = withBase(log, write.base() != null ? write.base() : log.base(), hardState);
    if (write.truncateFrom() > 0 && write.truncateFrom() <= log.lastIndex()) {
      log =
          upTo(log, Math.max(write.truncateFrom() - 1, log.base().lastIncluded().index()));
    }
    return write.entries().isEmpty() ? log : withEntries(log, write);
  }

  /**
   * Returns the term of an entry in the log, or of the last entry before the log.
   *
   * @throws IllegalArgumentException if the index is neither of these
   */
  public static long termAt(RecoveredLog log, long index) {
    EntryId base = log.base().lastIncluded();
    if (index < base.index() || index > log.lastIndex()) {
      throw new IllegalArgumentException(
          "the log after " + base + " up to " + log.lastIndex() + " has no index " + index);
    }
    long term = base.term();
    for (EntryId start : log.termStarts()) {
      if (start.index() > index) {
        break;
      }
      term = start.term();
    }
    return index == base.index() ? base.term() : term;
  }

  private static long lastTerm(RecoveredLog log) {
    List<EntryId> starts = log.termStarts();
    return starts.isEmpty()
        ? log.base().lastIncluded().term()
        : starts.getLast().term();
  }

  /**
   * Checks that a log contains a range of entries.
   *
   * @throws IllegalArgumentException if the range is empty, or if the log does not contain all
   *     entries {@code from..through}
   */
  public static void requireEntries(GroupId group, RecoveredLog log, long from, long through) {
    long base = log.base().lastIncluded().index();
    if (from <= base || from > through || through > log.lastIndex()) {
      throw new IllegalArgumentException(group + " has the entries after " + base + " up to "
          + log.lastIndex() + ", not " + from + ".." + through);
    }
  }

  private static RecoveredLog withBase(
      RecoveredLog log, SnapshotMetadata base, HardState hardState) {
    EntryId newBase = base.lastIncluded();
    EntryId oldBase = log.base().lastIncluded();
    if (newBase.equals(oldBase)) {
      return new RecoveredLog(
          hardState, base, log.lastIndex(), log.termStarts(), log.controlEntries());
    }
    boolean contained = newBase.index() > oldBase.index()
        && newBase.index() <= log.lastIndex()
        && termAt(log, newBase.index()) == newBase.term();
    if (!contained || newBase.index() == log.lastIndex()) {
      return new RecoveredLog(hardState, base, newBase.index(), List.of(), List.of());
    }
    long first = newBase.index() + 1;
    List<EntryId> termStarts = new ArrayList<>();
    termStarts.add(new EntryId(first, termAt(log, first)));
    for (EntryId start : log.termStarts()) {
      if (start.index() > first) {
        termStarts.add(start);
      }
    }
    List<LogEntry> controlEntries =
        log.controlEntries().stream().filter(entry -> entry.index() >= first).toList();
    return new RecoveredLog(hardState, base, log.lastIndex(), termStarts, controlEntries);
  }

  private static RecoveredLog upTo(RecoveredLog log, long lastIndex) {
    return new RecoveredLog(
        log.hardState(),
        log.base(),
        lastIndex,
        log.termStarts().stream().filter(start -> start.index() <= lastIndex).toList(),
        log.controlEntries().stream()
            .filter(entry -> entry.index() <= lastIndex)
            .toList());
  }

  private static RecoveredLog withEntries(RecoveredLog log, LogWrite write) {
    List<LogEntry> entries = write.entries();
    LogEntry first = entries.get(0);
    if (first.index() != log.lastIndex() + 1) {
      throw new IllegalArgumentException(
          write.group() + ": entry " + first + " cannot follow index " + log.lastIndex());
    }
    // Most writes neither start a term nor contain a control entry. The new log then shares these
    // lists instead of copying them.
    List<EntryId> termStarts = log.termStarts();
    List<LogEntry> controlEntries = log.controlEntries();
    boolean empty = termStarts.isEmpty();
    long term = lastTerm(log);
    for (LogEntry entry : entries) {
      if (entry.term() < term) {
        throw new IllegalArgumentException(
            write.group() + ": the term of entry " + entry + " is below " + term);
      }
      if (entry.term() > term || empty) {
        termStarts = with(termStarts, log.termStarts(), entry.id());
        term = entry.term();
        empty = false;
      }
      if (entry.isControl()) {
        controlEntries = with(controlEntries, log.controlEntries(), entry);
      }
    }
    return new RecoveredLog(
        log.hardState(),
        log.base(),
        first.index() + entries.size() - 1,
        termStarts,
        controlEntries);
  }

  @SuppressWarnings("ReferenceEquality")
  private static <T> List<T> with(List<T> list, List<T> shared, T element) {
    List<T> own = list == shared ? new ArrayList<>(list) : list;
    own.add(element);
    return own;
  }
}
