// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.parts;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A log storage in memory, with only the methods that preview 2 requires. It keeps its data when it
 * is closed, so a restarted server can use it again.
 */
final class OwnStorage implements LogStorage {
  private final Map<GroupId, Log> logs = new HashMap<>();

  private static final class Log {
    private HardState state = HardState.INITIAL;
    private SnapshotMetadata base = SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY);
    private final NavigableMap<Long, LogEntry> entries = new TreeMap<>();

    long lastIndex() {
      return entries.isEmpty() ? base.lastIncluded().index() : entries.lastKey();
    }

    void write(LogWrite write) {
      if (write.hardState() != null) {
        state = Values.copy(write.hardState());
      }
      if (write.base() != null) {
        EntryId last = write.base().lastIncluded();
        LogEntry own = entries.get(last.index());
        if (own != null && own.term() == last.term()) {
          entries.headMap(last.index(), true).clear();
        } else if (!last.equals(base.lastIncluded())) {
          entries.clear();
        }
        base = Values.copy(write.base());
      }
      if (write.truncateFrom() > 0) {
        entries.tailMap(write.truncateFrom(), true).clear();
      }
      for (LogEntry entry : Values.copy(write.entries())) {
        if (entry.index() != lastIndex() + 1) {
          throw new IllegalArgumentException(entry + " cannot follow " + lastIndex());
        }
        entries.put(entry.index(), entry);
      }
    }

    RecoveredLog recover() {
      List<EntryId> termStarts = new ArrayList<>();
      List<LogEntry> control = new ArrayList<>();
      long term = -1;
      for (LogEntry entry : entries.values()) {
        if (entry.term() != term) {
          term = entry.term();
          termStarts.add(new EntryId(entry.index(), term));
        }
        if (entry.kind() == EntryKind.CONFIGURATION || entry.kind() == EntryKind.OUTCOME) {
          control.add(entry);
        }
      }
      return new RecoveredLog(state, base, lastIndex(), termStarts, control);
    }
  }

  @Override
  public synchronized Optional<RecoveredLog> recover(GroupId group) {
    return Optional.ofNullable(logs.get(group)).map(Log::recover);
  }

  @Override
  public synchronized Set<GroupId> groups() {
    return Set.copyOf(logs.keySet());
  }

  @Override
  public synchronized void remove(GroupId group) {
    logs.remove(group);
  }

  @Override
  public synchronized void write(List<LogWrite> batch) {
    batch.forEach(
        write -> logs.computeIfAbsent(write.group(), group -> new Log()).write(write));
  }

  @Override
  public synchronized List<LogEntry> entries(
      GroupId group, long from, long through, long maxBytes) {
    Log log = logs.get(group);
    if (log == null || !log.entries.containsKey(from) || !log.entries.containsKey(through)) {
      throw new IllegalArgumentException(group + " lacks the entries " + from + ".." + through);
    }
    List<LogEntry> found = new ArrayList<>();
    long bytes = 0;
    for (LogEntry entry : log.entries.subMap(from, true, through, true).values()) {
      bytes += entry.payload().size();
      if (bytes > maxBytes && !found.isEmpty()) {
        break;
      }
      found.add(entry);
    }
    return found;
  }

  @Override
  public void close() {}
}
