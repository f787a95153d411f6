// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.logs;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The batches of 100 busy groups, which are the same in each process, and the logs that they give.
 * Group 0 writes most of the bytes, so that the entries of the others are scattered.
 */
final class Workload {
  private static final int GROUPS = 100;

  /** Batch before which two groups are deleted. One of them begins again at index 1. */
  private static final int DELETION_AT = 7;

  private static final GroupId DELETED = new GroupId(50);
  private static final GroupId RECREATED = new GroupId(51);

  /** Batch from which the groups remove their entries: group 0 always, and the others rarely. */
  static final int COMPACTION_FROM = 70;

  private final Random random = new Random(1);
  private final Map<GroupId, List<LogEntry>> logs = new TreeMap<>();
  private int batches;
  private long term = 1;

  /** Returns the groups to delete before the next batch. */
  List<GroupId> nextDeletions() {
    List<GroupId> deleted = batches == DELETION_AT ? List.of(DELETED, RECREATED) : List.of();
    deleted.forEach(logs::remove);
    return deleted;
  }

  List<LogWrite> nextBatch() {
    List<LogWrite> batch = new ArrayList<>();
    for (int number = 0; number < GROUPS; number++) {
      GroupId group = new GroupId(number);
      if (batches < DELETION_AT || !group.equals(DELETED)) {
        batch.add(nextWrite(group, logs.computeIfAbsent(group, key -> new ArrayList<>())));
      }
    }
    batches++;
    return batch;
  }

  private LogWrite nextWrite(GroupId group, List<LogEntry> log) {
    boolean isLarge = group.equals(GroupId.FIRST);
    SnapshotMetadata base = null;
    long truncateFrom = 0;
    if (batches >= COMPACTION_FROM && log.size() > 3 && (isLarge || random.nextInt(100) == 0)) {
      List<LogEntry> removed = log.subList(0, log.size() - 2);
      base = new SnapshotMetadata(last(removed).id(), ClusterConfiguration.EMPTY, 0);
      removed.clear();
    } else if (log.size() > 3 && random.nextInt(30) == 0) {
      log.subList(log.size() - 1 - random.nextInt(3), log.size()).clear();
      truncateFrom = last(log).index() + 1;
      term++;
    }
    long index = log.isEmpty() ? 1 : last(log).index() + 1;
    byte[] payload = new byte[isLarge ? 130_000 : random.nextInt(100)];
    random.nextBytes(payload);
    long entryTerm = log.isEmpty() || truncateFrom > 0 ? term : last(log).term();
    log.add(new LogEntry(index, entryTerm, EntryKind.COMMAND, Bytes.wrap(payload)));
    HardState state = new HardState(term, NodeId.of("n1"), 0);
    return new LogWrite(group, state, base, truncateFrom, List.of(last(log)));
  }

  private static LogEntry last(List<LogEntry> log) {
    return log.get(log.size() - 1);
  }

  /** Fails unless a storage has exactly the logs of the batches so far. */
  void verify(LogStorage storage) throws IOException {
    require(storage.groups().equals(logs.keySet()), "the groups are " + storage.groups());
    for (Map.Entry<GroupId, List<LogEntry>> each : logs.entrySet()) {
      GroupId group = each.getKey();
      List<LogEntry> log = each.getValue();
      long last = last(log).index();
      require(storage.recover(group).orElseThrow().lastIndex() == last, group + " has another end");
      require(
          storage.entries(group, log.get(0).index(), last, Long.MAX_VALUE).equals(log),
          group + " has other entries");
      for (LogEntry entry : log) {
        require(
            storage.entries(group, entry.index(), entry.index(), 1).equals(List.of(entry)),
            group + " has another entry at index " + entry.index());
      }
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(otherwise);
    }
  }
}
