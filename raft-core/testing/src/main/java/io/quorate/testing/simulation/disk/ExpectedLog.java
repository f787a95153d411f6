// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The log that a recovery must find, calculated from the writes alone: all acknowledged ones, and
 * those that have survived although their process died.
 */
final class ExpectedLog {
  private final DiskObserver observer;
  private final MemoryLogStorage durable = MemoryLogStorage.create();
  private final Set<GroupId> groups = new TreeSet<>();

  /** Storage that lacks the last batch. */
  private final MemoryLogStorage earlier = MemoryLogStorage.create();

  /** Storage that lacks the last two batches. */
  private final MemoryLogStorage earliest = MemoryLogStorage.create();

  private Change last = Change.NONE;
  private Change beforeLast = Change.NONE;

  /** Change that was not acknowledged, and may or may not survive. */
  private Change uncertain = Change.NONE;

  /**
   * A batch of writes with new facts, or the removal of a group.
   *
   * @param removed group that is removed, or null
   */
  record Change(
      List<LogWrite> batch,
      Map<GroupId, Bytes> facts,
      @Nullable GroupId removed) {
    static final Change NONE = new Change(List.of(), Map.of(), null);

    /** Returns whether this change leaves the storage as it is. The log then writes nothing. */
    boolean isEmptyFor(MemoryLogStorage storage) {
      return (removed == null || storage.recover(removed).isEmpty())
          && facts.entrySet().stream()
              .allMatch(each -> each.getValue().equals(storage.facts(each.getKey())))
          && batch.stream()
              .allMatch(write -> write.hardState() == null
                  && write.base() == null
                  && write.truncateFrom() == 0
                  && write.entries().isEmpty()
                  && storage.recover(write.group()).isPresent());
    }

    void apply(MemoryLogStorage storage) {
      storage.writeWithFacts(batch, facts);
      if (removed != null) {
        storage.remove(removed);
      }
    }
  }

  ExpectedLog(DiskObserver observer) {
    this.observer = observer;
  }

  /** Creates the expectation for a log that already has these contents. */
  ExpectedLog(DiskObserver observer, LogContents contents) {
    this(observer);
    List<LogWrite> batch = new ArrayList<>();
    contents
        .logs()
        .forEach((group, log) -> batch.add(new LogWrite(
            group,
            log.hardState(),
            log.base(),
            0,
            contents.entries().getOrDefault(group, List.of()))));
    List.of(durable, earlier, earliest).forEach(new Change(batch, contents.facts(), null)::apply);
    groups.addAll(contents.logs().keySet());
  }

  void begin(Change change) {
    uncertain = change;
  }

  boolean isCertain() {
    return uncertain.equals(Change.NONE);
  }

  /** Records that the uncertain change is durable. */
  void commit() {
    Change change = uncertain;
    uncertain = Change.NONE;
    if (change.equals(Change.NONE)) {
      return;
    }
    if (!change.isEmptyFor(durable)) {
      change.apply(durable);
      last.apply(earlier);
      beforeLast.apply(earliest);
      beforeLast = last;
      last = change;
    }
    change.batch().forEach(write -> groups.add(write.group()));
    change.batch().forEach(observer::durable);
  }

  /** Finds out whether the uncertain change has survived, and returns that. */
  boolean settle(LogContents found) {
    if (found.equals(contents())) {
      uncertain = Change.NONE;
      return false;
    }
    commit();
    return true;
  }

  /** Returns all groups that the log may contain. */
  Set<GroupId> groups() {
    Set<GroupId> all = new TreeSet<>(groups);
    uncertain.batch().forEach(write -> all.add(write.group()));
    return all;
  }

  LogContents contents() {
    return read(durable);
  }

  /** Returns whether a log has these contents if it lacks the last change, or the last two. */
  boolean lacksLastChange(LogContents found) {
    return lacksOnlyLastChange(found) || found.equals(read(earliest));
  }

  boolean lacksOnlyLastChange(LogContents found) {
    return found.equals(read(earlier));
  }

  private LogContents read(MemoryLogStorage storage) {
    try {
      return LogContents.read(storage, groups);
    } catch (IOException e) {
      throw new UncheckedIOException("a log in memory failed", e);
    }
  }

  /** Returns the outline of a group's log, or null if there is none. */
  @Nullable
  RecoveredLog log(GroupId group) {
    return durable.recover(group).orElse(null);
  }

  List<LogEntry> entries(GroupId group) {
    return contents().entries().getOrDefault(group, List.of());
  }
}
