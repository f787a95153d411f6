// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Comparator.comparingLong;

import io.quorate.StateMachine.Capture;
import io.quorate.model.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The whole state, and its snapshots.
 *
 * <pre>
 * snapshot  magic (4)  format (4)  row of the limits  last number (8)  [pause (8)]  4 or 5 tables
 * table     number of rows (4)  rows in any order
 * row       size (4)  fields, as {@link Encoder} writes them
 * </pre>
 *
 * The tables are the claims, the counters, the entries of maps, and their removals. The format is
 * the version of the last command. Format 2 adds the end of the pause between two steps of an
 * expiry, and format 3 the table of the owners.
 */
final class State {
  private static final int MAGIC = 0x51535452; // "QSTR"
  private static final int MAX_ROW_BYTES = 2 * Bounds.MAX_VALUE_BYTES;

  final Locks locks;
  final Counters counters = new Counters();
  final Maps maps;
  final Owners owners = new Owners();
  final Sequence sequence;
  private Limits limits;

  /** The version of the last command, whose rules also hold for the timers after it. */
  int version = 1;

  State(Limits limits, long lastNumber, long pausedUntil, LeaseObserver observer) {
    this.limits = limits;
    this.sequence = new Sequence(lastNumber);
    this.locks = new Locks(sequence, observer, owners);
    this.maps = new Maps(sequence, pausedUntil, owners);
  }

  Limits limits() {
    return limits;
  }

  void changeLimits(Limits changed) {
    limits = changed;
  }

  long digest() {
    long digest = Hashes.of(
        limits.hash(),
        sequence.last(),
        locks.table.digest(),
        counters.table.digest(),
        maps.table.digest(),
        maps.removals.digest());
    if (version >= 3) {
      digest = Hashes.of(digest, owners.table.digest());
    }
    return version < 2 ? digest : Hashes.of(digest, version, maps.pausedUntil());
  }

  Capture capture() {
    Encoder limitsRow = limits.write(new Encoder());
    long lastNumber = sequence.last();
    int format = version;
    long pausedUntil = maps.pausedUntil();
    List<Table.Rows> tables = List.of(
        locks.table.capture(),
        counters.table.capture(),
        maps.table.capture(),
        maps.removals.capture(),
        owners.table.capture());
    return stream -> {
      DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
      out.writeInt(MAGIC);
      out.writeInt(format);
      writeRow(out, limitsRow);
      out.writeLong(lastNumber);
      if (format >= 2) {
        out.writeLong(pausedUntil);
      }
      for (Table.Rows table : tables.subList(0, format < 3 ? 4 : 5)) {
        out.writeInt(table.size());
        for (Map<?, ? extends Table.Row> shard : table.shards()) {
          for (Table.Row row : shard.values()) {
            writeRow(out, row.write(new Encoder()));
          }
        }
      }
      out.flush();
    };
  }

  static State read(InputStream stream, LeaseObserver observer, HeapCheck heap) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
    if (in.readInt() != MAGIC) {
      throw new IOException(
          "the snapshot is not one of raft-structures: the group has another state machine");
    }
    int format = in.readInt();
    if (format < 1 || format > StructuresMachine.VERSION) {
      throw new IOException(
          "the snapshot has the format " + format + ", which needs a later raft-structures");
    }
    State state = new State(
        readRow(in, Limits::read), in.readLong(), format < 2 ? 0 : in.readLong(), observer);
    state.version = format;
    heap.check(state.limits);
    List<Claim> claims = new ArrayList<>();
    readTable(in, Claim::read, claims::add);
    claims.sort(comparingLong(Claim::arrival));
    claims.forEach(state.locks::insert);
    readTable(in, Counters.Counter::read, state.counters::insert);
    readTable(in, Maps.Item::read, state.maps::insert);
    readTable(in, Maps.Removal::read, state.maps::noteRemoval);
    if (format >= 3) {
      readTable(in, state::readOwnership, state::restoreOwnership);
    }
    return state;
  }

  /** Shares the key of the entry, because a copy could double the size of the state. */
  private Owners.Ownership readOwnership(Decoder in) {
    Maps.Item item = maps.table.get(MapKey.read(in));
    if (item == null) {
      throw new IllegalArgumentException("a key has an owner, but no entry");
    }
    return new Owners.Ownership(item.key(), in.number());
  }

  private void restoreOwnership(Owners.Ownership row) {
    owners.insert(row);
    if (!locks.isHeld(row.fence())) {
      owners.onEnded(row.fence());
    }
  }

  private static void writeRow(DataOutputStream out, Encoder row) throws IOException {
    byte[] bytes = row.toBytes().toByteArray();
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static <T> void readTable(
      DataInputStream in, Function<Decoder, T> row, Consumer<T> target) throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      target.accept(readRow(in, row));
    }
  }

  private static <T> T readRow(DataInputStream in, Function<Decoder, T> row) throws IOException {
    try {
      int size = in.readInt();
      Bounds.range("the size of a row", size, 0, MAX_ROW_BYTES);
      byte[] bytes = new byte[size];
      in.readFully(bytes);
      return Decoder.whole(Bytes.wrap(bytes), row);
    } catch (IllegalArgumentException e) {
      throw new IOException("the snapshot is malformed: " + e.getMessage(), e);
    }
  }
}
