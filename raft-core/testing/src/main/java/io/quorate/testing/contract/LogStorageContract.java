// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertEquals;
import static io.quorate.testing.contract.Assertions.assertThrows;
import static io.quorate.testing.contract.Assertions.assertTrue;
import static io.quorate.testing.contract.LogStorageRig.G;
import static io.quorate.testing.contract.LogStorageRig.base;
import static io.quorate.testing.contract.LogStorageRig.entries;
import static io.quorate.testing.contract.LogStorageRig.entry;
import static io.quorate.testing.contract.LogStorageRig.moveBase;
import static io.quorate.testing.contract.LogStorageRig.truncate;

import io.quorate.model.GroupId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Rules that every {@link LogStorage} must follow, as checks for the tests of the implementation:
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> keepsTheContract() {
 *   return LogStorageContract.checks(() -> Place.inTemporaryDirectory(MyLogStorage::open)).stream()
 *       .map(check -> dynamicTest(check.name(), check.body()::run));
 * }
 * }</pre>
 *
 * <p>Most checks compare the storage with a simple model of a log, before and after a restart. One
 * also opens what a kill would leave, if the place has a {@link Place#copyAfterKill}. They cannot
 * test a missing fsync, power failures and damaged disks. The tests of the implementation must do
 * that.
 */
public final class LogStorageContract {
  private static final long PLENTY = 1 << 20;

  private LogStorageContract() {}

  /**
   * Returns the checks. They do not depend on each other.
   *
   * @param places creates an empty place for each check
   */
  public static List<ContractCheck> checks(Callable<Place<LogStorage>> places) {
    CheckList<LogStorageRig> checks = new CheckList<>(() -> new LogStorageRig(places.call()));
    checks.add("returns nothing for a group without writes", LogStorageContract::empty);
    checks.add("keeps the base of a new group", LogAppendChecks::bootstraps);
    checks.add(
        "replaces the first configuration of an empty log",
        LogAppendChecks::replacesTheFirstConfiguration);
    checks.add("keeps entries, terms and configurations", LogAppendChecks::appends);
    checks.add("keeps the hard state, with or without entries", LogAppendChecks::hardStates);
    checks.add("keeps the id of the disk (F12)", LogAppendChecks::diskIds);
    checks.add(
        "keeps every field, and all 64 bits of each number", LogAppendChecks::keepsEveryField);
    checks.add(
        "keeps each write without a close, if the place has copyAfterKill",
        LogAppendChecks::survivesKills);
    checks.add("accepts entries as the first write of a group", LogAppendChecks::startsWithEntries);
    checks.add("applies the parts of a write in order", LogAppendChecks::ordersParts);
    checks.add("applies the writes of a batch in order", LogAppendChecks::ordersWrites);
    checks.add("never returns truncated entries", LogTruncationChecks::truncatesSuffix);
    checks.add("truncates many entries at once", LogTruncationChecks::truncatesLongSuffix);
    checks.add("refuses a batch with a gap as a whole", LogAppendChecks::refusesGaps);
    checks.add("separates groups", LogAppendChecks::separatesGroups);
    checks.add(
        "limits the bytes of a read, but returns at least one entry",
        LogStorageContract::boundsReads);
    checks.add("refuses to read entries that it does not have", LogStorageContract::refusesMissing);
    checks.add(
        "keeps the entries after a new base if the log contains the base",
        LogTruncationChecks::movesBase);
    checks.add(
        "removes all entries if the log does not contain the new base",
        LogTruncationChecks::dropsConflicting);
    checks.add(
        "replaces a base by another one at the same entry", LogTruncationChecks::replacesBase);
    checks.add(
        "accepts entries after a long prefix is removed", LogTruncationChecks::truncatesLongPrefix);
    checks.add("removes a group for good", LogRemovalChecks::removes);
    checks.add("starts a removed group from nothing", LogRemovalChecks::startsAgain);
    checks.add("removes a large group", LogRemovalChecks::removesMany);
    checks.add("stores many entries", LogAppendChecks::storesMany);
    checks.add("stores large entries", LogAppendChecks::storesLarge);
    checks.add("stores empty payloads and every kind of entry", LogAppendChecks::storesEveryKind);
    checks.add("accepts empty batches and empty writes", LogAppendChecks::acceptsEmpty);
    checks.add("keeps facts until they are replaced", LogFactChecks::keepsFacts);
    checks.add("removes facts with their group", LogFactChecks::removesFacts);
    checks.add("refuses facts together with their batch", LogFactChecks::refusesFacts);
    checks.add("allows reads during writes", ConcurrentReads::run);
    checks.add("refuses all calls after close", LogStorageContract::refusesUseAfterClose);
    checks.add("cannot be opened twice at the same time", LogStorageContract::refusesSecondOpen);
    for (long seed : RandomWrites.SEEDS) {
      checks.add(
          "equals a simple log after each random write, seed " + seed,
          rig -> new RandomWrites(rig, seed).run());
    }
    return checks.toList();
  }

  private static void empty(LogStorageRig rig) throws Exception {
    assertEquals(Optional.empty(), rig.storage().recover(G), "a group never written");
    rig.refusesToRead(G, 1, 1);
    rig.reopen();
    assertEquals(Optional.empty(), rig.storage().recover(G), "a group never written");
  }

  private static void boundsReads(LogStorageRig rig) throws Exception {
    rig.append(G, entry(1, 1, 100), entry(2, 1, 100), entry(3, 1, 0), entry(4, 1, 300));
    LogStorage storage = rig.storage();
    assertEquals(1, storage.entries(G, 1, 4, 0).size(), "entries for 0 bytes");
    assertEquals(1, storage.entries(G, 1, 4, 199).size(), "entries for 199 bytes");
    assertEquals(3, storage.entries(G, 1, 4, 200).size(), "entries for 200 bytes");
    assertEquals(4, storage.entries(G, 1, 4, 500).size(), "entries for 500 bytes");
    assertEquals(4, storage.entries(G, 1, 4, Long.MAX_VALUE).size(), "entries for any bytes");
    assertEquals(2, storage.entries(G, 2, 3, PLENTY).size(), "entries of a range of two");
    assertEquals(List.of(entry(4, 1, 300)), storage.entries(G, 4, 4, 1), "one larger entry");
  }

  private static void refusesMissing(LogStorageRig rig) throws Exception {
    rig.append(G, entries(1, 10, 1));
    rig.write(moveBase(G, base(4, 1)));
    rig.refusesToRead(G, 4, 5);
    rig.refusesToRead(G, 1, 2);
    rig.refusesToRead(G, 10, 11);
    rig.refusesToRead(G, 11, 11);
    rig.refusesToRead(G, 6, 5);
    rig.refusesToRead(new GroupId(8), 5, 6);
    rig.verify();
  }

  private static void refusesUseAfterClose(LogStorageRig rig) throws Exception {
    rig.append(G, entry(1, 1));
    LogStorage closed = rig.storage();
    closed.close();
    closed.close();
    assertThrows(Exception.class, () -> closed.recover(G), "recovering after close");
    assertThrows(Exception.class, () -> closed.entries(G, 1, 1, PLENTY), "reading after close");
    assertThrows(Exception.class, () -> closed.remove(G), "removing after close");
    LogWrite write = truncate(G, 0, entry(2, 1));
    assertThrows(Exception.class, () -> closed.write(List.of(write)), "writing after close");
    rig.reopen();
    rig.verify();
    closed.close();
    rig.verifyNow();
  }

  private static void refusesSecondOpen(LogStorageRig rig) throws Exception {
    rig.append(G, entry(1, 1));
    assertThrows(IOException.class, () -> rig.place().open().close(), "a second opening");
    rig.append(G, entry(2, 1));
    assertThrows(IOException.class, () -> rig.place().open().close(), "a third opening");
    rig.verify();
    assertTrue(rig.storage().recover(G).isPresent(), "the first storage lost its log");
  }
}
