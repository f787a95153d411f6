// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertEquals;
import static io.quorate.testing.contract.LogStorageRig.AB;
import static io.quorate.testing.contract.LogStorageRig.ABC;
import static io.quorate.testing.contract.LogStorageRig.G;
import static io.quorate.testing.contract.LogStorageRig.base;
import static io.quorate.testing.contract.LogStorageRig.configuration;
import static io.quorate.testing.contract.LogStorageRig.entries;
import static io.quorate.testing.contract.LogStorageRig.entry;
import static io.quorate.testing.contract.LogStorageRig.moveBase;
import static io.quorate.testing.contract.LogStorageRig.state;
import static io.quorate.testing.contract.LogStorageRig.truncate;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks of {@link LogStorageContract} that write and append. */
final class LogAppendChecks {
  private static final int MANY = 5_000;

  private LogAppendChecks() {}

  static void bootstraps(LogStorageRig rig) throws Exception {
    rig.write(LogWrite.base(G, SnapshotMetadata.bootstrap(ABC)));
    rig.write(LogWrite.base(new GroupId(Long.MAX_VALUE), base(1L << 40, 1L << 41)));
    rig.write(LogWrite.base(GroupId.FIRST, base(10, 3)));
    rig.verify();
  }

  static void replacesTheFirstConfiguration(LogStorageRig rig) throws Exception {
    rig.write(LogWrite.base(G, SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY)));
    rig.write(new LogWrite(G, state(0), SnapshotMetadata.bootstrap(ABC), 1, List.of()));
    rig.verify();
    rig.write(new LogWrite(G, null, SnapshotMetadata.bootstrap(AB), 1, List.of()));
    rig.append(G, entry(1, 1));
    rig.verify();
  }

  static void appends(LogStorageRig rig) throws Exception {
    rig.write(LogWrite.base(G, SnapshotMetadata.bootstrap(ABC)));
    rig.append(G, entry(1, 1), entry(2, 1), configuration(3, 2, AB));
    rig.verify();
    rig.append(G, entry(4, 2), entry(5, 9));
    rig.append(G, configuration(6, 9, ABC));
    rig.verify();
  }

  static void hardStates(LogStorageRig rig) throws Exception {
    rig.write(new LogWrite(G, state(1), null, 0, List.of()));
    rig.verify();
    rig.write(new LogWrite(G, state(2), null, 0, List.of(entry(1, 2))));
    rig.verify();
    rig.write(new LogWrite(G, new HardState(3, null, 1), null, 0, List.of()));
    rig.verify();
  }

  static void diskIds(LogStorageRig rig) throws Exception {
    rig.write(new LogWrite(G, new HardState(0, null, 0, Long.MIN_VALUE), base(0, 0), 0, List.of()));
    rig.verify();
    HardState voted = new HardState(3, NodeId.of("b"), 1, 77);
    rig.write(new LogWrite(G, voted, null, 0, List.of(entry(1, 2))));
    rig.verify();
    assertEquals(77L, diskId(rig), "the disk id");
    rig.append(G, entry(2, 3));
    rig.write(moveBase(G, base(9, 4)));
    rig.verify();
    assertEquals(77L, diskId(rig), "the disk id after writes without a hard state");
    HardState last = new HardState(
        4, null, 9, -1, 5, 6, List.of(7L), new ClusterNumber(8, 9), Fork.NONE, 1L << 50);
    rig.write(new LogWrite(G, last, null, 0, List.of()));
    rig.verify();
    assertEquals(-1L, diskId(rig), "a negative disk id");
  }

  private static long diskId(LogStorageRig rig) throws IOException {
    return rig.storage().recover(G).orElseThrow().hardState().diskId();
  }

  static void keepsEveryField(LogStorageRig rig) throws Exception {
    rig.write(new LogWrite(G, state(1L << 34), base(0, 0), 0, List.of(entry(1, (1L << 33) + 1))));
    rig.verify();
    for (SnapshotMetadata snapshot : SampleMessages.fullSnapshots()) {
      // The base of a log has neither a time nor failed commands, which the hard state keeps.
      SnapshotMetadata base = snapshot.leavingOut(List.of()).at(0);
      long index = base.lastIncluded().index();
      long term = base.lastIncluded().term();
      HardState state = new HardState(
          term + 2,
          NodeId.of("in"),
          index + 1,
          Long.MIN_VALUE + 1,
          (1L << 35) + 1,
          index + 2,
          List.of(index - 1, index + 1),
          base.configuration().cluster(),
          new Fork(Long.MAX_VALUE - 2, new EntryId(index - 9, term - 1)),
          snapshot.time());
      rig.write(new LogWrite(
          G,
          state,
          base,
          0,
          List.of(
              entry(index + 1, term),
              entry(index + 2, term + 1),
              configuration(index + 3, term + 2, base.configuration()))));
      rig.verify();
      rig.write(truncate(G, index + 3, entry(index + 3, term + 3)));
      rig.verify();
    }
  }

  static void survivesKills(LogStorageRig rig) throws Exception {
    for (LogWrite write : List.of(
        truncate(G, 0, entries(1, 5, 1)),
        new LogWrite(G, state(2), null, 0, List.of()),
        truncate(G, 4),
        moveBase(G, base(2, 1)))) {
      rig.write(write);
      rig.verifyAfterKill();
    }
    rig.remove(G);
    rig.verifyAfterKill();
  }

  static void startsWithEntries(LogStorageRig rig) throws Exception {
    rig.append(G, entry(1, 1));
    rig.verify();
  }

  static void ordersParts(LogStorageRig rig) throws Exception {
    rig.append(G, entries(1, 10, 1));
    rig.write(new LogWrite(G, state(4), base(5, 1), 8, List.of(entry(8, 4), entry(9, 4))));
    rig.verify();
    rig.write(new LogWrite(G, state(5), base(20, 5), 3, List.of(entry(21, 5))));
    rig.verify();
  }

  static void ordersWrites(LogStorageRig rig) throws Exception {
    rig.write(
        truncate(G, 0, entries(1, 5, 1)),
        truncate(G, 2, entries(2, 3, 2)),
        new LogWrite(G, state(3), base(2, 2), 0, List.of()),
        truncate(G, 4, entries(4, 4, 3)),
        new LogWrite(G, state(4), null, 4, List.of()));
    rig.verify();
  }

  static void refusesGaps(LogStorageRig rig) throws Exception {
    GroupId other = new GroupId(8);
    rig.append(G, entries(1, 3, 1));
    rig.refuses(truncate(other, 0, entry(1, 1)), truncate(G, 0, entry(5, 1)));
    rig.refuses(truncate(G, 0, entry(3, 1)));
    rig.refuses(new LogWrite(G, state(9), null, 2, List.of(entry(4, 1))));
    rig.refuses(new LogWrite(G, state(9), base(7, 2), 0, List.of(entry(4, 1))));
    rig.refuses(new LogWrite(other, state(9), null, 0, List.of(entry(2, 1))));
    rig.verifyNow();
    assertEquals(Optional.empty(), rig.storage().recover(other), "a group whose write was refused");
    rig.append(G, entry(4, 1));
    rig.verify();
    assertEquals(Optional.empty(), rig.storage().recover(other), "a group whose write was refused");
  }

  static void separatesGroups(LogStorageRig rig) throws Exception {
    LogWrite[] batch = new LogWrite[40];
    for (int i = 0; i < batch.length; i++) {
      GroupId group = new GroupId(i * 255L);
      batch[i] = new LogWrite(group, state(i + 1), null, 0, List.of(entries(1, i + 1, i + 1)));
    }
    rig.write(batch);
    rig.verify();
    rig.write(truncate(new GroupId(255), 2), moveBase(new GroupId(510), base(3, 3)));
    rig.verify();
  }

  static void storesMany(LogStorageRig rig) throws Exception {
    for (int i = 0; i < 10; i++) {
      rig.append(G, entries((long) i * MANY + 1, (i + 1L) * MANY, i / 3 + 1));
    }
    rig.verify();
  }

  static void storesLarge(LogStorageRig rig) throws Exception {
    rig.append(G, entry(1, 1, 5 << 20), entry(2, 1, 1), entry(3, 1, 100_000));
    rig.append(G, entry(4, 1, 20 << 20));
    rig.verify();
  }

  static void storesEveryKind(LogStorageRig rig) throws Exception {
    List<LogEntry> written = new ArrayList<>();
    for (EntryKind kind : EntryKind.values()) {
      written.add(new LogEntry(written.size() + 1, 1, kind, ABC.toBytes()));
      written.add(new LogEntry(written.size() + 1, 1, kind, Bytes.EMPTY));
      byte[] part = {1, 2, 3, 4, 5};
      written.add(new LogEntry(written.size() + 1, 1, kind, Bytes.wrap(part, 1, 3)));
    }
    rig.append(G, written.toArray(LogEntry[]::new));
    rig.verify();
  }

  static void acceptsEmpty(LogStorageRig rig) throws Exception {
    rig.write();
    rig.append(G, entry(1, 1));
    rig.append(G);
    rig.verify();
  }
}
