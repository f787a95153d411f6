// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import io.quorate.spi.SnapshotStore;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Rules that every {@link SnapshotStore} must follow, as checks for the tests of the
 * implementation. {@link LogStorageContract} shows how to run them.
 *
 * <p>The checks cannot test power failures. The tests of the implementation must do that.
 */
public final class SnapshotStoreContract {
  private SnapshotStoreContract() {}

  /**
   * Returns the checks. They do not depend on each other.
   *
   * @param places creates an empty place for each check
   */
  public static List<ContractCheck> checks(Callable<SnapshotPlace> places) {
    CheckList<SnapshotStoreRig> checks = new CheckList<>(() -> new SnapshotStoreRig(places.call()));
    addPublishing(checks);
    addReceiving(checks);
    addReading(checks);
    checks.add("keeps every field of the metadata", SnapshotPublishChecks::keepsEveryField);
    return checks.toList();
  }

  private static void addPublishing(CheckList<SnapshotStoreRig> checks) {
    checks.add("is empty at first", SnapshotPublishChecks::empty);
    checks.add(
        "lists published snapshots, the highest index first",
        SnapshotPublishChecks::listsNewestFirst);
    checks.add("keeps the metadata of a snapshot", SnapshotPublishChecks::keepsMetadata);
    checks.add(
        "never lists an unpublished snapshot, even after a restart (S5)",
        SnapshotPublishChecks::hidesUnpublished);
    checks.add(
        "removes a new snapshot that is closed or discarded",
        SnapshotPublishChecks::removesDiscarded);
    checks.add(
        "refuses to use a sink that is closed, published or discarded",
        SnapshotPublishChecks::refusesClosedSink);
    checks.add(
        "distinguishes snapshots of the same index by their content (S8)",
        SnapshotPublishChecks::distinguishesSameIndex);
    checks.add("stores the same snapshot only once", SnapshotPublishChecks::publishesTwice);
    checks.add("deletes snapshots", SnapshotPublishChecks::deletes);
    checks.add("separates groups", SnapshotPublishChecks::separatesGroups);
    checks.add("refuses all calls after close", SnapshotPublishChecks::refusesUseAfterClose);
    checks.add("cannot be opened twice at the same time", SnapshotPublishChecks::refusesSecondOpen);
  }

  private static void addReceiving(CheckList<SnapshotStoreRig> checks) {
    checks.add("stores a snapshot that a leader sends", SnapshotReceiveChecks::receives);
    checks.add(
        "continues a partly received snapshot, even after a restart (S7)",
        SnapshotReceiveChecks::resumes);
    checks.add(
        "continues a partly received snapshot if the store was closed before the sink (S7)",
        SnapshotReceiveChecks::resumesAfterAbruptClose);
    checks.add(
        "discards a partly received snapshot if the leader sends another one (S8)",
        SnapshotReceiveChecks::replacesOtherContent);
    checks.add(
        "closes the sink of a received snapshot if another one arrives (S18)",
        SnapshotReceiveChecks::supersedes);
    checks.add(
        "refuses and removes content with a wrong checksum (S7)",
        SnapshotReceiveChecks::refusesWrongChecksum);
    checks.add(
        "refuses and removes content with a wrong size (S7)",
        SnapshotReceiveChecks::refusesWrongSize);
    checks.add("starts a discarded snapshot from the beginning", SnapshotReceiveChecks::discards);
    checks.add(
        "receives snapshots of several groups at the same time",
        SnapshotReceiveChecks::receivesForSeveralGroups);
    checks.add(
        "creates and receives snapshots of one group at the same time (S12)",
        SnapshotReceiveChecks::createsBesideReceiving);
  }

  private static void addReading(CheckList<SnapshotStoreRig> checks) {
    checks.add("reads any part of a snapshot", SnapshotReadChecks::readsParts);
    checks.add("refuses to read outside of a snapshot", SnapshotReadChecks::refusesParts);
    checks.add("streams snapshots of all sizes", SnapshotReadChecks::streams);
    checks.add("fails before the end of damaged content (F9)", SnapshotReadChecks::detectsDamage);
    checks.add("refuses to read a missing snapshot", SnapshotReadChecks::refusesMissing);
    checks.add(
        "lets the reader of a deleted snapshot finish, or fails it",
        SnapshotReadChecks::deletesWhileReading);
    checks.add("serves several readers at the same time", SnapshotReadChecks::servesReaders);
  }
}
