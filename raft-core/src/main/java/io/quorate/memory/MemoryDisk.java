// SPDX-License-Identifier: Apache-2.0
package io.quorate.memory;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogOutline.Step;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The data of a {@link MemoryLogStorage}, which remains when the storage is closed. A server that
 * restarts opens the same disk again.
 *
 * <p>Any thread may use a disk.
 */
public final class MemoryDisk {
  private final Map<GroupId, StoredLog> groups = new TreeMap<>();
  private @Nullable LogStorage user;

  /** Creates an empty disk. */
  public MemoryDisk() {}

  /** The log of one group and its entries. */
  private static final class StoredLog {
    private RecoveredLog log;
    private Bytes facts = Bytes.EMPTY;
    private final List<LogEntry> entries = new ArrayList<>();

    StoredLog(RecoveredLog log) {
      this.log = log;
    }

    void apply(Step step) {
      RecoveredLog after = step.after();
      long oldBase = log.base().lastIncluded().index();
      long newBase = after.base().lastIncluded().index();
      if (step.movesBaseBack()) {
        entries.clear();
      } else {
        long last = after.lastIndex() - step.write().entries().size();
        int kept = (int) Math.max(0, Math.min(entries.size(), last - oldBase));
        entries.subList(kept, entries.size()).clear();
        entries.subList(0, (int) Math.min(kept, newBase - oldBase)).clear();
      }
      entries.addAll(step.write().entries());
      log = after;
    }
  }

  /** Reserves this disk for a storage. */
  synchronized void acquire(LogStorage storage) throws IOException {
    if (user != null) {
      throw new IOException("this memory disk is in use by another storage");
    }
    user = storage;
  }

  @SuppressWarnings("ReferenceEquality")
  synchronized void release(LogStorage storage) {
    if (user == storage) {
      user = null;
    }
  }

  synchronized Optional<RecoveredLog> recover(GroupId group) {
    return Optional.ofNullable(groups.get(group)).map(stored -> stored.log);
  }

  synchronized Set<GroupId> groups() {
    return Set.copyOf(groups.keySet());
  }

  synchronized void remove(GroupId group) {
    groups.remove(group);
  }

  synchronized Bytes facts(GroupId group) {
    StoredLog stored = groups.get(group);
    return stored == null ? Bytes.EMPTY : stored.facts;
  }

  synchronized void write(List<LogWrite> batch, Map<GroupId, Bytes> facts) {
    LogOutline.requireWrites(batch, facts);
    for (Step step : LogOutline.steps(batch, group -> recover(group).orElse(null))) {
      GroupId group = step.write().group();
      StoredLog stored = groups.computeIfAbsent(group, key -> new StoredLog(step.after()));
      stored.apply(step);
      stored.facts = facts.getOrDefault(group, stored.facts);
    }
  }

  synchronized List<LogEntry> entries(GroupId group, long from, long through, long maxBytes) {
    StoredLog stored = groups.get(group);
    if (stored == null) {
      throw new IllegalArgumentException(group + " has no log");
    }
    LogOutline.requireEntries(group, stored.log, from, through);
    int first = (int) (from - stored.log.base().lastIncluded().index() - 1);
    List<LogEntry> read = new ArrayList<>();
    long bytes = 0;
    for (LogEntry entry : stored.entries.subList(first, (int) (first + through - from + 1))) {
      bytes += entry.payload().size();
      if (bytes > maxBytes && !read.isEmpty()) {
        break;
      }
      read.add(entry);
    }
    return read;
  }
}
