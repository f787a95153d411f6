// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.CompactedException;
import io.quorate.Entry;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.storage.EntryLoader;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.session.KeyedCommand;
import io.quorate.spi.LogStorage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.LongPredicate;

/**
 * Reads applied commands from the log, and answers requests of {@link ChangeFeed} with them.
 *
 * @param from index of the first entry
 * @param last index of the last entry that the state machine has applied
 * @param version version of the commands at the first entry
 * @param isLeftOut tells the commands up to the last entry that were not applied, or were refused
 * @param requests requests from this index on
 * @param overdraft permit for an answer to exceed the budget of its request
 */
public record ChangeFeedReader(
    CoreHandle coreHandle,
    long from,
    long last,
    int version,
    LongPredicate isLeftOut,
    List<PendingFeedRead<?>> requests,
    Semaphore overdraft)
    implements EntryLoader.Task {
  /**
   * The end of a reading, for {@link ChangeFeed}.
   *
   * @param unanswered requests that still need an answer
   * @param answeredBytes size of the answers to the others
   */
  public record Done(List<PendingFeedRead<?>> unanswered, long answeredBytes) implements LoopTask {}

  /** Limits for one answer. A single larger command is an answer of its own. */
  static final int MAX_BYTES = 256 << 10;

  static final int MAX_ENTRIES = 4096;

  @Override
  public EntryLoader.Lane lane() {
    return EntryLoader.Lane.ofOwn(from, last);
  }

  @Override
  public void run(LogStorage storage) throws NodeFailure {
    List<LogEntry> entries;
    try {
      long through = Math.min(last, from + MAX_ENTRIES - 1);
      entries = storage.entries(coreHandle.id(), from, through, MAX_BYTES);
    } catch (IllegalArgumentException e) {
      long first = coreHandle.status().base().index() + 1;
      if (from >= first) {
        throw new NodeFailure("the log does not contain the applied entry " + from, e);
      }
      requests.forEach(request -> request.refuse(new CompactedException(first)));
      coreHandle.post(new Done(List.of(), 0));
      return;
    } catch (Throwable e) {
      throw new NodeFailure("reading the log from index " + from + " failed", e);
    }
    answer(entries);
  }

  private void answer(List<LogEntry> entries) {
    LogEntry end = entries.getLast();
    Cursor next = new Cursor(0, end.index(), coreHandle.history().name(), end.term());
    List<Entry<Bytes>> commands = appliedCommands(entries);
    if (commands.isEmpty()) {
      requests.forEach(request -> request.moveTo(next));
      coreHandle.post(new Done(requests, 0));
      return;
    }
    long bytes = LogEntry.weight(entries);
    requests.forEach(request -> request.answer(commands, bytes, next, overdraft));
    coreHandle.post(new Done(List.of(), requests.size() * bytes));
  }

  private List<Entry<Bytes>> appliedCommands(List<LogEntry> entries) {
    List<Entry<Bytes>> commands = new ArrayList<>(entries.size());
    int current = version;
    for (LogEntry entry : entries) {
      if (entry.kind() == EntryKind.CONFIGURATION) {
        current = ClusterConfiguration.fromBytes(entry.payload()).version();
      } else if (entry.kind().isCommand() && !isLeftOut.test(entry.index())) {
        commands.add(new Entry<>(
            entry.index(),
            entry.term(),
            Instant.ofEpochMilli(entry.time()),
            KeyedCommand.commandIn(entry),
            current));
      }
    }
    return List.copyOf(commands); // Remote readers share this list.
  }
}
