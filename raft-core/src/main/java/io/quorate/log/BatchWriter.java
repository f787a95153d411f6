// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.format.EntryBlock;
import io.quorate.log.format.Position;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.RecordWriter;
import io.quorate.log.format.StateFormat;
import io.quorate.log.index.GroupLog.Block;
import io.quorate.log.index.LogIndex;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.spi.LogOutline.Step;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The batches of the log: writes of the groups, copies of the cleaner, and removals. Readers see a
 * change in the index only when its batch is durable. Only one thread writes.
 */
final class BatchWriter {
  private final LogIndex index;
  private final Segments segments;

  BatchWriter(LogIndex index, Segments segments) {
    this.index = index;
    this.segments = segments;
  }

  /** Makes a batch durable, together with new facts of some groups. Returns its size. */
  long append(List<Step> steps, Map<GroupId, Bytes> facts) throws IOException {
    long bytes = 0;
    for (Bytes each : facts.values()) {
      bytes += Segments.MAX_CHANGE_BYTES + each.size();
    }
    for (Step step : steps) {
      bytes += EntryBlock.estimatedBytes(step.write().entries());
    }
    RecordWriter writer = segments.begin(bytes, steps.size());
    long start = writer.offset();
    List<List<Block>> blocks = new ArrayList<>(steps.size());
    for (Step step : steps) {
      blocks.add(write(writer, step));
    }
    for (Map.Entry<GroupId, Bytes> each : facts.entrySet()) {
      writer.write(RecordType.FACTS, each.getKey(), each.getValue().asByteBuffer());
    }
    long written = segments.commit() - start;
    facts.forEach(index::replaceFacts);
    boolean movesBase = false;
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      index.apply(step.write(), step.after(), blocks.get(i));
      movesBase |= step.write().base() != null;
    }
    segments.limitExtents();
    segments.spare().afterWrite(written);
    if (movesBase) {
      segments.freeUnneeded();
    }
    return written;
  }

  /**
   * Writes the next entries of the copies of some logs, in one batch.
   *
   * <p>To a recovery, each piece is a truncation that is followed by the same entries, and then by
   * the whole state of the group. That state names the old places until the copy is complete.
   *
   * @return false if the disk has no room for them
   */
  boolean copy(Map<GroupId, List<LogEntry>> pieces) throws IOException {
    long bytes = pieces.values().stream().mapToLong(EntryBlock::estimatedBytes).sum();
    if (segments.diskSpace().wasFull()) {
      bytes += pieces.keySet().stream().mapToLong(index::stateBytes).sum();
    }
    if (!segments.makeRoom(bytes, pieces.size())) {
      return false;
    }
    RecordWriter writer = segments.beginInNewest();
    for (Map.Entry<GroupId, List<LogEntry>> piece : pieces.entrySet()) {
      GroupId group = piece.getKey();
      LogWrite again = new LogWrite(group, null, null, piece.getValue().get(0).index(), List.of());
      writer.write(RecordType.CHANGE, group, StateFormat.change(again));
      index.addToCopy(group, write(writer, group, piece.getValue()));
      writer.write(RecordType.STATE, group, index.state(group));
    }
    segments.commit();
    pieces.keySet().forEach(index::onCopyDurable);
    segments.limitExtents();
    return true;
  }

  /** Removes the log of a group durably. */
  void remove(GroupId group) throws IOException {
    segments.begin(0, 1).write(RecordType.REMOVAL, group, ByteBuffer.allocate(0));
    segments.commit();
    index.remove(group);
    segments.freeUnneeded();
  }

  /** Writes the records of a write. Returns the places of its entries. */
  private List<Block> write(RecordWriter writer, Step step) throws IOException {
    LogWrite write = step.write();
    if (step.before() == null
        || write.hardState() != null
        || write.base() != null
        || write.truncateFrom() > 0) {
      writer.write(RecordType.CHANGE, write.group(), StateFormat.change(write));
    }
    return write(writer, write.group(), write.entries());
  }

  private List<Block> write(RecordWriter writer, GroupId group, List<LogEntry> entries)
      throws IOException {
    List<Block> blocks = new ArrayList<>();
    List<LogEntry> rest = entries;
    while (!rest.isEmpty()) {
      long start = writer.offset();
      int written = EntryBlock.write(writer, group, rest);
      blocks.add(new Block(
          rest.get(0).index(),
          written,
          Position.of(segments.newest(), start),
          writer.offset() - start));
      rest = rest.subList(written, rest.size());
    }
    return blocks;
  }
}
