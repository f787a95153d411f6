// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The logs of all groups after some batches. It never changes. */
record ModelLog(Map<GroupId, Group> groups) {
  static final ModelLog EMPTY = new ModelLog(Map.of());

  /** A log with all entries after its base. */
  record Group(RecoveredLog outline, List<LogEntry> entries) {}

  ModelLog after(List<LogWrite> batch) {
    Map<GroupId, Group> changed = new TreeMap<>(groups);
    for (LogWrite write : batch) {
      Group before = changed.get(write.group());
      changed.put(write.group(), after(before, write));
    }
    return new ModelLog(changed);
  }

  ModelLog without(GroupId group) {
    Map<GroupId, Group> changed = new TreeMap<>(groups);
    changed.remove(group);
    return new ModelLog(changed);
  }

  private static Group after(@Nullable Group before, LogWrite write) {
    RecoveredLog old = before == null ? null : before.outline();
    RecoveredLog kept = LogOutline.after(
        old, new LogWrite(write.group(), null, write.base(), write.truncateFrom(), List.of()));
    List<LogEntry> entries = new ArrayList<>();
    if (before != null && !kept.termStarts().isEmpty()) {
      for (LogEntry entry : before.entries()) {
        if (entry.index() > kept.base().lastIncluded().index()
            && entry.index() <= kept.lastIndex()) {
          entries.add(entry);
        }
      }
    }
    entries.addAll(write.entries());
    return new Group(LogOutline.after(old, write), entries);
  }

  /** Returns whether a storage contains exactly these logs. */
  boolean isIn(SegmentLog storage, List<GroupId> all) throws IOException {
    for (GroupId id : all) {
      Group group = groups.get(id);
      if (!storage.recover(id).equals(Optional.ofNullable(group).map(Group::outline))) {
        return false;
      }
      if (group != null && !group.entries().isEmpty()) {
        long next = group.entries().get(0).index();
        List<LogEntry> read = new ArrayList<>();
        while (next <= group.outline().lastIndex()) {
          read.addAll(storage.entries(id, next, group.outline().lastIndex(), 1_000));
          next = read.getLast().index() + 1;
        }
        if (!read.equals(group.entries())) {
          return false;
        }
      }
    }
    return true;
  }
}
