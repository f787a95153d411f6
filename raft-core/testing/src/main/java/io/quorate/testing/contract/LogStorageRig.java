// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertEquals;
import static io.quorate.testing.contract.Assertions.assertThrows;
import static io.quorate.testing.contract.Assertions.assertTrue;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The storage of one check, and a simple log for each group with the expected content. */
final class LogStorageRig implements Closeable {
  static final GroupId G = new GroupId(7);
  static final ClusterConfiguration ABC =
      ClusterConfiguration.ofVoters(List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c")));
  static final ClusterConfiguration AB =
      ClusterConfiguration.ofVoters(List.of(NodeId.of("a"), NodeId.of("b")));

  private final Place<LogStorage> place;
  private final Map<GroupId, NaiveLog> expected = new TreeMap<>();
  private LogStorage storage;

  LogStorageRig(Place<LogStorage> place) throws IOException {
    this.place = place;
    this.storage = place.open();
  }

  Place<LogStorage> place() {
    return place;
  }

  LogStorage storage() {
    return storage;
  }

  NaiveLog expected(GroupId group) {
    return expected.computeIfAbsent(group, _ -> new NaiveLog());
  }

  /** Writes a batch that the storage must accept. */
  void write(LogWrite... batch) throws IOException {
    storage.write(List.of(batch));
    for (LogWrite write : batch) {
      expected(write.group()).apply(write);
    }
  }

  /** Writes a batch with new facts. */
  void write(Map<GroupId, Bytes> facts, LogWrite... batch) throws IOException {
    storage.writeWithFacts(List.of(batch), facts);
    for (LogWrite write : batch) {
      expected(write.group()).apply(write);
    }
  }

  void remove(GroupId group) throws IOException {
    storage.remove(group);
    expected.remove(group);
  }

  void append(GroupId group, LogEntry... entries) throws IOException {
    write(new LogWrite(group, null, null, 0, List.of(entries)));
  }

  /** Compares the storage with the expected content, before and after a restart. */
  void verify() throws IOException {
    verifyNow();
    reopen();
    verifyNow();
  }

  /** Compares what a kill would leave with the expected content, if the place can show that. */
  void verifyAfterKill() throws IOException {
    Optional<Place<LogStorage>> copy = place.copyAfterKill();
    if (copy.isPresent()) {
      try (LogStorageRig survivor = new LogStorageRig(copy.get())) {
        survivor.expected.putAll(expected);
        survivor.verifyNow();
      }
    }
  }

  void reopen() throws IOException {
    storage.close();
    storage = place.open();
  }

  void verifyNow() throws IOException {
    assertEquals(expected.keySet(), storage.groups(), "the groups that have a log");
    for (Map.Entry<GroupId, NaiveLog> one : expected.entrySet()) {
      GroupId group = one.getKey();
      NaiveLog log = one.getValue();
      assertEquals(Optional.of(log.recovered()), storage.recover(group), group + " recovered");
      if (log.last().index() >= log.firstIndex()) {
        assertEquals(log.entries(), readAll(group, log), group + " entries");
      }
    }
  }

  private List<LogEntry> readAll(GroupId group, NaiveLog log) throws IOException {
    List<LogEntry> read = new ArrayList<>();
    for (long from = log.firstIndex(); from <= log.last().index(); ) {
      List<LogEntry> some = storage.entries(group, from, log.last().index(), 1 << 20);
      assertTrue(!some.isEmpty(), "a read from index " + from + " returned nothing");
      read.addAll(some);
      from += some.size();
    }
    return read;
  }

  /** Checks that the storage refuses a batch because of a gap. */
  void refuses(LogWrite... batch) throws IOException {
    assertThrows(
        IllegalArgumentException.class, () -> storage.write(List.of(batch)), "a write with a gap");
  }

  void refusesToRead(GroupId group, long from, long through) {
    assertThrows(
        IllegalArgumentException.class,
        () -> storage.entries(group, from, through, 1 << 20),
        "reading " + group + " " + from + ".." + through);
  }

  @Override
  public void close() throws IOException {
    storage.close();
    place.close();
  }

  static LogEntry entry(long index, long term) {
    Bytes payload = Bytes.utf8("entry " + index + "/" + term);
    return new LogEntry(index, term, time(index, term), EntryKind.COMMAND, payload);
  }

  static LogEntry entry(long index, long term, int size) {
    byte[] payload = new byte[size];
    Arrays.fill(payload, (byte) (index + term));
    return new LogEntry(index, term, time(index, term), EntryKind.COMMAND, Bytes.wrap(payload));
  }

  static LogEntry configuration(long index, long term, ClusterConfiguration configuration) {
    return new LogEntry(
        index, term, time(index, term), EntryKind.CONFIGURATION, configuration.toBytes());
  }

  /** Returns the time of an entry, which needs all bytes of a number. */
  private static long time(long index, long term) {
    return Long.MAX_VALUE / 2 + 1000 * term + index;
  }

  /** Returns the entries {@code from} to {@code through}, all of the same term. */
  static LogEntry[] entries(long from, long through, long term) {
    LogEntry[] entries = new LogEntry[(int) (through - from + 1)];
    Arrays.setAll(entries, i -> entry(from + i, term));
    return entries;
  }

  static SnapshotMetadata base(long index, long term) {
    return new SnapshotMetadata(new EntryId(index, term), ABC, 0);
  }

  static HardState state(long term) {
    return new HardState(term, NodeId.of("b"), 0);
  }

  static LogWrite truncate(GroupId group, long from, LogEntry... entries) {
    return new LogWrite(group, null, null, from, List.of(entries));
  }

  static LogWrite moveBase(GroupId group, SnapshotMetadata base, LogEntry... entries) {
    return new LogWrite(group, null, base, 0, List.of(entries));
  }
}
