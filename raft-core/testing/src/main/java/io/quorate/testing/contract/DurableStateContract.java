// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static io.quorate.testing.contract.Assertions.assertEquals;
import static io.quorate.testing.contract.Assertions.assertThrows;
import static io.quorate.testing.contract.Assertions.assertTrue;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import io.quorate.testing.DurableWorkload;
import io.quorate.testing.files.SteppedInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * The rules for a {@link DurableStateMachine}, as checks for any test framework. With JUnit:
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> contract() {
 *   return DurableStateContract.checks(new MyWorkload()).stream()
 *       .map(check -> dynamicTest(check.name(), check.body()::run));
 * }
 * }</pre>
 *
 * <p>The checks apply the workload's first 40 commands, which should use the same few keys. Let
 * some of them throw after their first write, if your commands can. Results need {@code equals}. A
 * crash leaves the files as they are, so the checks do not notice a missing fsync. After each crash
 * they apply the remaining commands, and so find sequences and identity columns that jump.
 */
public final class DurableStateContract {
  private static final int HALF = 20;
  private static final int ALL = 40;

  /** Largest number of reads of a restore before which the checks crash. */
  private static final int MAX_CRASHES = 12;

  private DurableStateContract() {}

  /** Returns one check for each rule. */
  public static <C, R, S extends DurableStateMachine<C, R>> List<ContractCheck> checks(
      DurableWorkload<C, R, S> workload) {
    CheckList<DurableStateRig<C, R, S>> checks =
        new CheckList<>(() -> new DurableStateRig<>(workload));
    checks.add("keeps its position with its state", DurableStateContract::keepsPosition);
    checks.add(
        "gives the same results and state, wherever batches end", DurableStateContract::anyBatches);
    checks.add("keeps nothing of a command that throws", DurableStateContract::failedCommands);
    checks.add("drops an open batch when it is closed", DurableStateContract::closesInBatch);
    checks.add("has whole batches after a crash at any step", DurableStateContract::crashes);
    checks.add("syncs beside an open batch", DurableStateContract::syncsBeside);
    checks.add("captures one moment, and restores it", DurableStateContract::capturesMoment);
    checks.add("keeps its state if a snapshot is damaged", DurableStateContract::damagedSnapshot);
    checks.add(
        "has the old or the new state after a crash in a restore",
        DurableStateContract::crashesInRestore);
    return checks.toList();
  }

  private static void keepsPosition(DurableStateRig<?, ?, ?> rig) throws Exception {
    var replica = rig.open();
    assertEquals(StatePosition.NONE, replica.machine().position(), "the position of a new state");
    replica.commit(HALF);
    Object state = replica.state();
    replica.machine().endBatch(DurableStateRig.position(HALF + 1));
    replica.machine().sync();
    var again = replica.reopen();
    assertEquals(
        DurableStateRig.position(HALF + 1),
        again.machine().position(),
        "the position after a batch without commands");
    assertEquals(state, again.state(), "the state after a restart");
  }

  private static void anyBatches(DurableStateRig<?, ?, ?> rig) throws Exception {
    var single = rig.open();
    for (int index = 1; index <= ALL; index++) {
      single.commit(index);
    }
    var together = rig.open().commit(ALL);
    assertTrue(!single.state().equals(rig.open().state()), "the commands do not change the digest");
    assertEquals(single.results(), together.results(), "the results in one batch");
    assertEquals(single.state(), together.state(), "the state after one batch");
  }

  private static void failedCommands(DurableStateRig<?, ?, ?> rig) throws Exception {
    var tried = rig.open().commit(ALL);
    var replayed = rig.open().leavingOut(tried.failed()).commit(ALL);
    assertEquals(replayed.state(), tried.state(), "the state after the failures " + tried.failed());
  }

  private static void closesInBatch(DurableStateRig<?, ?, ?> rig) throws Exception {
    var replica = rig.open().commit(HALF);
    replica.machine().sync();
    replica.apply(ALL);
    assertRecovers(rig, replica.reopen(), HALF, replica.committed(), "after onClosed");
  }

  private static void crashes(DurableStateRig<?, ?, ?> rig) throws Exception {
    var replica = rig.open();
    long synced = 0;
    for (int index = 10; index <= ALL; index += 10) {
      replica.apply(index);
      assertRecovers(rig, rig.open(replica.crash()), synced, replica.committed(), "in a batch");
      replica.commit(index);
      assertRecovers(rig, rig.open(replica.crash()), synced, index, "after a batch");
      if (index == HALF) {
        replica.machine().sync();
        synced = index;
        Capture capture = replica.capture();
        Path left = replica.crash();
        capture.close();
        var after = rig.open(left);
        assertRecovers(rig, after, synced, index, "after a checkpoint");
        DurableStateRig.bytesOf(after.capture());
      }
    }
  }

  private static void syncsBeside(DurableStateRig<?, ?, ?> rig) throws Exception {
    var replica = rig.open().commit(HALF);
    replica.apply(ALL);
    long ended = replica.committed();
    FutureTask<Boolean> sync = new FutureTask<>(() -> {
      replica.machine().sync();
      return true;
    });
    new Thread(sync, "sync").start();
    sync.get();
    assertRecovers(rig, rig.open(replica.crash()), ended, ended, "after a sync in a batch");
    rig.assertWhole(replica.commit(ALL), ALL, ALL, "at the end of that batch");
  }

  private static void capturesMoment(DurableStateRig<?, ?, ?> rig) throws Exception {
    var source = rig.open().commit(HALF);
    Capture capture = source.capture();
    source.commit(ALL);
    byte[] snapshot = DurableStateRig.bytesOf(capture);

    source.restore(new ByteArrayInputStream(snapshot), HALF);
    rig.assertWhole(source, HALF, HALF, "after a restore over a later state");
    var target = rig.open().restore(new ByteArrayInputStream(snapshot), HALF).commit(ALL);
    target.machine().sync();
    rig.assertWhole(target.reopen(), ALL, ALL, "after a restore, commands and a restart");
  }

  private static void damagedSnapshot(DurableStateRig<?, ?, ?> rig) throws Exception {
    byte[] snapshot = DurableStateRig.bytesOf(rig.open().commit(ALL).capture());
    var target = rig.open().commit(HALF);
    target.machine().sync();
    InputStream failing = InputStream.nullInputStream();
    failing.close();
    assertThrows(
        IOException.class,
        () -> target.restore(
            new SequenceInputStream(new ByteArrayInputStream(snapshot), failing), ALL),
        "the restore of a stream that reports a wrong checksum at its end");
    rig.assertWhole(target.reopen(), HALF, HALF, "after a damaged snapshot");
  }

  private static void crashesInRestore(DurableStateRig<?, ?, ?> rig) throws Exception {
    byte[] snapshot = DurableStateRig.bytesOf(rig.open().commit(ALL).capture());
    var target = rig.open().commit(HALF);
    target.machine().sync();
    ByteArrayInputStream in = new ByteArrayInputStream(snapshot);
    List<Path> left = new ArrayList<>();
    Runnable crash = () -> {
      long read = (long) snapshot.length - in.available();
      if (read * MAX_CRASHES >= (long) left.size() * snapshot.length) {
        left.add(target.crash());
      }
    };
    target.machine().restore(new SteppedInput(in, crash), DurableStateRig.position(ALL));
    left.add(target.crash());
    for (Path files : left) {
      var after = rig.open(files);
      long index = after.machine().position().index();
      long whole = index == HALF ? HALF : ALL;
      assertRecovers(rig, after, whole, whole, "in a restore");
    }
  }

  /** Checks a reopened state, and goes on, because only a later command shows a sequence's gap. */
  private static void assertRecovers(
      DurableStateRig<?, ?, ?> rig,
      DurableStateRig<?, ?, ?>.Replica replica,
      long least,
      long most,
      String when)
      throws Exception {
    rig.assertWhole(replica, least, most, when);
    rig.assertContinues(replica, ALL, when);
  }
}
