// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.RaftException;
import io.quorate.client.HeldLock;
import io.quorate.structures.state.Command;
import io.quorate.text.FailureReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What others learn about holders, and the renewals of many handles, in virtual time. */
@Tag("slow")
class HoldersTest {
  private final VirtualProcess process = new VirtualProcess();
  private final Structures structures = process.structures;

  @Test
  void holdersHaveATokenALabelALeaseAndWaiters() throws Exception {
    process.version = 2;
    LeasedLock job = structures.leasedLock("b").withLabel("nightly").withLease(Duration.ofHours(1));
    long fence = job.acquire().getFence();
    var _ = job.acquireAsync();
    assertThat(structures.lock("a").tryLock()).isTrue();
    structures.election("a").campaign("ann");
    process.advance(Duration.ofSeconds(10));

    assertThat(job.getHolder().orElseThrow())
        .extracting(
            LockHolder::fence,
            LockHolder::label,
            LockHolder::leaseLeft,
            LockHolder::waiters,
            LockHolder::isHandle)
        .containsExactly(fence, "nightly", Duration.ofSeconds(3590), 1, true);
    assertThat(structures.lock("a").getHolder().orElseThrow().label())
        .startsWith(ProcessHandle.current().pid() + "@");
    process.restoreSnapshot();
    assertThat(structures.lockHolders("", 1)).extracting(LockHolder::name).containsExactly("a");
    assertThat(structures.lockHolders("a", 9)).extracting(LockHolder::name).containsExactly("b");
    structures.lock("a").withLabel("another view").unlock();
    assertThat(structures.lock("a").getHolder()).isEmpty();
    assertThat(structures.electionHolders("", 9))
        .extracting(LockHolder::label)
        .containsExactly("ann");
  }

  @Test
  void tenThousandHandlesTakeFourEntriesInALease() throws Exception {
    List<LockHandle> handles = take(10_000);
    process.advance(LEASE.dividedBy(2));
    process.latency = LEASE.dividedBy(10);
    process.apply(new Command.ReleaseHandle("h7", handles.get(7).getFence(), 0));
    assertThat(entriesInALease()).isEqualTo(4);
    assertThat(handles).filteredOn(handle -> !handle.isHeld()).containsExactly(handles.get(7));
  }

  @Test
  void noHandleIsLostIfItsFirstRenewalComesBeforeTheRaise() throws Exception {
    process.version = 2;
    List<LockHandle> handles = take(10);
    process.advance(LEASE.dividedBy(2));
    process.version = 3;
    process.advance(LEASE);
    assertThat(entriesInALease()).isEqualTo(4);
    assertThat(handles).allMatch(LockHandle::isHeld);
  }

  @Test
  void anOperatorEndsADelayedReleaseFromVersion3On() throws Exception {
    process.version = 2;
    LockHandle handle = structures.leasedLock("a").withLease(Duration.ofDays(2)).acquire();
    assertThat(handle.releaseAfter(Duration.ofDays(1))).isTrue();
    long ofThread = structures.lock("b").lockAndGetFence();
    assertThat(HeldLock.read(HeldLock.write(process.machine.holders(false, "", 9))))
        .extracting(held -> held.kind().word())
        .containsExactly("released", "lock");
    assertThatThrownBy(() -> revoke("a", handle.getFence()))
        .hasMessageContaining("quorate version 3");

    process.version = 3;
    assertThat(revoke("c", structures.leasedLock("c").acquire().getFence())).isTrue();
    assertThat(revoke("b", ofThread)).isFalse();
    assertThat(revoke("a", ofThread)).isFalse();
    assertThat(revoke("a", handle.getFence())).isTrue();
    assertThat(structures.lock("a").isLocked()).isFalse();
  }

  @Test
  void aLackOfMemoryNeitherEndsNorSplitsTheRenewals() throws Exception {
    List<LockHandle> handles = take(100);
    for (int i = 0; i < 300; i++) {
      process.isDelayed = command -> {
        process.isDelayed = next -> false;
        throw new OutOfMemoryError();
      };
      process.advance(LEASE.dividedBy(2));
    }
    assertThat(entriesInALease()).isEqualTo(4);
    assertThat(handles).allMatch(LockHandle::isHeld);
  }

  @Test
  void renewalsThatAreTooLargeAreSplit() throws Exception {
    List<LockHandle> handles = take(400);
    process.isDelayed = command -> {
      if (command instanceof Command.RenewHandles renew && renew.claims().size() > 30) {
        throw RaftException.withReason(
            FailureReason.TOO_LARGE, new CommandFailedException("too large", null));
      }
      return false;
    };
    process.advance(LEASE.multipliedBy(2));
    assertThat(entriesInALease()).isEqualTo(4 * 16);
    assertThat(handles).allMatch(LockHandle::isHeld);
  }

  private boolean revoke(String lock, long fence) {
    return process.machine.hasReleased(process.apply(process.machine.releaseOf(lock, fence)));
  }

  private int entriesInALease() {
    process.log.clear();
    process.advance(LEASE);
    return process.log.size();
  }

  private List<LockHandle> take(int count) throws InterruptedException {
    List<LockHandle> handles = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      handles.add(structures.leasedLock("h" + i).withAutoRenewal().acquire());
      process.advance(Duration.ofNanos(20_000));
    }
    return handles;
  }
}
