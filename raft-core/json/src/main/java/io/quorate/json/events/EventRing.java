// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.events;

import io.quorate.WatchKeys;
import io.quorate.model.Bytes;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.hook.LogHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The recent events of one state machine, as JSON. They are no part of the state, and a replay
 * emits them again. Only the thread that applies commands uses a ring.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class EventRing {
  static final long MAX_BYTES = 8 << 20;

  /** Size from which a page ends with its entry, because the events of one are never split. */
  private static final int PAGE_BYTES = 256 << 10;

  /** A rough size of the objects around one event. */
  private static final int OVERHEAD_BYTES = 128;

  private final TreeMap<Long, List<Bytes>> byIndex = new TreeMap<>();
  private long bytes;

  /** The events of the call that runs, unless they are too many or one is lost. */
  private final List<Bytes> pending = new ArrayList<>();

  private long pendingBytes;

  /** Changes whenever the state is replaced, because it may then follow from another log. */
  private long id = ThreadLocalRandom.current().nextLong();

  /** The ring has all events after this index. */
  private long floor;

  /** The entry that is being applied, or the last one. */
  private long index;

  /** The log of the server, or null outside a node. */
  private @Nullable LogHistory history;

  /** The last page, until the ring changes. Readers that keep up all ask for the same one. */
  private @Nullable Answer recent;

  private record Answer(String cursor, Bytes page) {}

  /** Takes the log of the server, by which the ring judges the cursors of other rings. */
  public void useHistory(LogHistory history) {
    this.history = history;
  }

  /** Returns the entry that is being applied, or the last one. */
  public long index() {
    return index;
  }

  /** Notes that the events of this entry follow. */
  public void moveTo(long entry) {
    index = entry;
    recent = null;
  }

  /** Begins a new ring for a state that has replaced the old one, and ends with this entry. */
  public void restart(long last) {
    byIndex.clear();
    bytes = 0;
    id++;
    floor = last;
    moveTo(last);
  }

  /** Adds an event of the call that runs. */
  public void add(Bytes event) {
    pendingBytes += weightOf(event);
    if (pendingBytes <= MAX_BYTES) {
      pending.add(event);
    }
  }

  /** Notes that the call that runs has an event that no reader can get. */
  public void addGap() {
    pendingBytes += MAX_BYTES + 1;
  }

  /** Ends a call. Its events stay exactly if its changes do. */
  public void end(boolean isKept) {
    if (pendingBytes == 0) {
      return;
    }
    if (isKept && pendingBytes > MAX_BYTES) {
      byIndex.clear();
      bytes = 0;
      floor = index;
    } else if (isKept) {
      byIndex.computeIfAbsent(index, _ -> new ArrayList<>(pending.size())).addAll(pending);
      for (bytes += pendingBytes; bytes > MAX_BYTES; ) {
        Map.Entry<Long, List<Bytes>> oldest = byIndex.pollFirstEntry();
        floor = Math.max(floor, oldest.getKey());
        bytes -= oldest.getValue().stream().mapToLong(EventRing::weightOf).sum();
      }
    }
    WatchKeys.changed(EventRing.class);
    recent = null;
    pending.clear();
    pendingBytes = 0;
  }

  private static long weightOf(Bytes event) {
    return (long) event.size() + OVERHEAD_BYTES;
  }

  /** Returns the events of the last entry. */
  public List<Bytes> last() {
    return byIndex.getOrDefault(index, List.of());
  }

  /** Returns a page with the reply to a query that has read the present state. */
  public Bytes pageOf(Bytes reply) {
    return page(index, List.of(reply));
  }

  /** The condition of a watch: returns a page of the events after a cursor, or a gap. */
  public Optional<Bytes> after(String cursor) {
    WatchKeys.waitFor(EventRing.class);
    if (recent != null && recent.cursor.equals(cursor)) {
      return Optional.of(recent.page);
    }
    Optional<Bytes> page = pageAfter(Cursor.parse(cursor));
    page.ifPresent(found -> recent = new Answer(cursor, found));
    return page;
  }

  private Optional<Bytes> pageAfter(Cursor from) {
    if (from.index() < floor
        || from.index() > index
        || (from.ring() != id && (history == null || !history.contains(from)))) {
      return Optional.of(Page.GAP);
    }
    List<Bytes> events = new ArrayList<>();
    long size = 0;
    for (Map.Entry<Long, List<Bytes>> entry :
        byIndex.tailMap(from.index(), false).entrySet()) {
      events.addAll(entry.getValue());
      size += entry.getValue().stream().mapToLong(Bytes::size).sum();
      if (size >= PAGE_BYTES) {
        return Optional.of(page(entry.getKey(), events));
      }
    }
    return events.isEmpty() ? Optional.empty() : Optional.of(page(index, events));
  }

  private Bytes page(long last, List<Bytes> parts) {
    Cursor named = history == null ? Cursor.bare(last) : history.cursorAt(last);
    return new Page(new Cursor(id, last, named.history(), named.term()).toString(), parts)
        .toBytes();
  }
}
