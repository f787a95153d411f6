// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.SegmentName;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.StoredRecord;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Groups that write commands of 100 bytes in turn, each with its hard state, as a server does. */
final class BusyGroups {
  /** Size of the record with one command. */
  static final int RECORD_BYTES = 176;

  private final List<List<LogEntry>> logs = new ArrayList<>();
  private long term = 1;

  BusyGroups(int groups) {
    IntStream.range(0, groups).forEach(group -> logs.add(new ArrayList<>()));
  }

  private static long next(List<LogEntry> log) {
    return log.getLast().index() + 1;
  }

  /** Returns the write of a group's next command, which the model contains from now on. */
  LogWrite append(int group, int bytes) {
    List<LogEntry> log = logs.get(group);
    long index = log.isEmpty() ? 1 : next(log);
    String text = "<" + group + "/" + index + "/" + term + ">";
    Bytes payload = Bytes.utf8(text + " ".repeat(bytes - text.length()));
    LogEntry entry = new LogEntry(index, term, EntryKind.COMMAND, payload);
    log.add(entry);
    HardState state = new HardState(term, NodeId.of("n1"), 0);
    return new LogWrite(new GroupId(group), state, null, 0, List.of(entry));
  }

  /** Returns a batch with the next command of each group. */
  List<LogWrite> turn() {
    return IntStream.range(0, logs.size()).mapToObj(group -> append(group, 100)).toList();
  }

  void write(SegmentLog storage, int turns) throws IOException {
    for (int turn = 0; turn < turns; turn++) {
      storage.write(turn());
    }
  }

  /** Returns a write that replaces the last entries of a group with one of a new term. */
  LogWrite truncate(int group, int entries) {
    List<LogEntry> log = logs.get(group);
    log.subList(log.size() - entries, log.size()).clear();
    term++;
    LogWrite write = append(group, 100);
    return new LogWrite(write.group(), write.hardState(), null, next(log) - 1, write.entries());
  }

  /** Returns a write that removes all entries of a group except the last ones. */
  LogWrite compact(int group, int kept) {
    List<LogEntry> log = logs.get(group);
    List<LogEntry> removed = log.subList(0, log.size() - kept);
    LogEntry base = removed.getLast();
    removed.clear();
    return LogWrite.base(
        new GroupId(group), new SnapshotMetadata(base.id(), ClusterConfiguration.EMPTY, 0));
  }

  /** Returns the size of the records of all entries, if each is a command of 100 bytes. */
  long liveBytes() {
    return logs.stream().mapToLong(List::size).sum() * RECORD_BYTES;
  }

  /** Checks all entries of all groups, with reads of this size. */
  void verify(SegmentLog storage, long maxBytes) throws IOException {
    for (int group = 0; group < logs.size(); group++) {
      verify(storage, group, maxBytes);
    }
  }

  void verify(SegmentLog storage, int group, long maxBytes) throws IOException {
    GroupId id = new GroupId(group);
    List<LogEntry> log = logs.get(group);
    long last = next(log) - 1;
    assertThat(storage.recover(id).orElseThrow().lastIndex()).isEqualTo(last);
    List<LogEntry> read = new ArrayList<>();
    for (long from = log.get(0).index(); from <= last; from = next(read)) {
      read.addAll(storage.entries(id, from, last, maxBytes));
    }
    assertThat(read).isEqualTo(log);
  }

  static List<SegmentName> segments(FaultyDisk disk) {
    return SegmentName.among(List.copyOf(disk.files().keySet()));
  }

  /** Returns the size of the first batch of the newest segment. */
  static long stateBytes(FaultyDisk disk) {
    List<SegmentName> all = segments(disk);
    ByteBuffer file = ByteBuffer.wrap(disk.file(all.getLast().toString()).bytes());
    int offset = 0;
    while (file.getInt(offset + StoredRecord.TYPE_AT) != RecordType.END.code()) {
      offset += (int) StoredRecord.bytesFor(file.getInt(offset + StoredRecord.SIZE_AT));
    }
    return offset;
  }

  /** Checks all entries twice. The second time must not read the records of other groups. */
  void verifyCheaply(SegmentLog log, FaultyDisk disk) throws IOException {
    verify(log, 500);
    long before = disk.readBytes();
    verify(log, Long.MAX_VALUE);
    assertThat(disk.readBytes() - before).isLessThan(2 * liveBytes());
  }
}
