// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A majority whose disks are slower than the election timeout still elects a leader. */
class ElectionTimeoutExtensionTest {
  private final Server server = new Server(
      Server.options().with(options -> options.maxWriteStall = 5 * T),
      RecoveredLog.bootstrap(voters(A, B, C)));

  @Test
  @DisplayName("a candidate with a slow disk waits for voters whose disks are as slow")
  void ownDisk() {
    server.step(new Input.ElectionTimeout());
    writeFor(5 * T / 2);

    server.pass(5 * T / 2);
    receiveVote(B, 1, true);

    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
    assertThat(server.core.status().term()).isEqualTo(1);
  }

  @Test
  @DisplayName("a candidate with a fast disk waits longer after each election with a late vote")
  void otherDisks() {
    timeOut();
    for (long extension : new long[] {2 * T, 4 * T, 8 * T, 10 * T, 10 * T}) {
      timeOut();
      long givenUp = server.core.status().term() - 1;
      receiveVote(B, givenUp, true);
      receiveVote(C, givenUp, true);

      timeOut();
      assertTimeoutIsExtendedBy(extension);
    }
  }

  @Test
  @DisplayName("lost messages, refusals and the votes of a lost election extend no timeout")
  void noEvidence() {
    timeOut();
    receiveVote(B, 1, false);
    receiveVote(C, 1, false);
    receiveVote(C, 1, true);
    timeOut();
    timeOut();
    receiveVote(B, 1, true);
    receiveVote(B, 2, false);

    timeOut();

    assertTimeoutIsExtendedBy(0);
  }

  @Test
  @DisplayName("a voter does not campaign while its vote is written, and then waits for the result")
  void voter() {
    server.receiveVoteRequest(B, 1, EntryId.NONE);
    writeFor(3 * T);

    assertThat(server.core.status().term()).isEqualTo(1);
    assertTimeoutIsExtendedBy(6 * T);
  }

  @Test
  @DisplayName("the next failover is as fast as ever once an election has had a result")
  void afterALeader() {
    server.receiveVoteRequest(B, 1, EntryId.NONE);
    writeFor(3 * T);
    server.receiveAppend(B, 1, EntryId.NONE, 0);
    server.settle();
    assertTimeoutIsExtendedBy(0);

    timeOut();

    assertTimeoutIsExtendedBy(0);
  }

  @Test
  @DisplayName("further writes of a candidate do not extend its election again")
  void furtherWrites() {
    server.step(new Input.ElectionTimeout());
    writeFor(T / 2);
    server.pass(T / 2);
    long deadline = server.core.nextDeadline();

    server.pass(T / 2);
    server.completeWrites();

    assertThat(server.core.nextDeadline()).isEqualTo(deadline);
  }

  @Test
  @DisplayName("after divided votes, the timeouts of a slow disk differ by more than one write")
  void rivals() {
    server.step(new Input.ElectionTimeout());
    writeFor(3 * T);
    server.receiveVoteRequest(B, 1, EntryId.NONE);

    LongSummaryStatistics timeouts = new LongSummaryStatistics();
    for (int election = 0; election < 20; election++) {
      server.step(new Input.ElectionTimeout());
      writeFor(3 * T);
      timeouts.accept(timeout());
    }

    assertThat(timeouts.getMax() - timeouts.getMin()).isGreaterThan(3 * T);
  }

  @Test
  @DisplayName("one stall of the disk extends only one election, even if its votes are divided")
  void oneStall() {
    server.step(new Input.ElectionTimeout());
    server.flush();
    server.receiveVoteRequest(B, 1, EntryId.NONE);
    writeFor(3 * T);
    assertTimeoutIsExtendedBy(6 * T);

    timeOut();

    assertTimeoutIsExtendedBy(0);
  }

  @Test
  @DisplayName("a leader stays if a write only waits for the one before it, and goes if one hangs")
  void queuedWrite() {
    server.becomeLeader().propose("first");
    long first = Server.only(Effect.Persist.class, server.flush()).get(0).sequence();
    server.propose("second");
    server.flush();
    server.pass(4 * T);
    server.step(new Input.Persisted(first));

    server.pass(4 * T);
    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
    server.pass(T);
    assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);
  }

  private void writeFor(long nanos) {
    server.flush();
    server.pass(nanos);
    server.settle();
  }

  private void timeOut() {
    long end = server.now + timeout();
    server.pass(end - server.now);
    server.settle();
  }

  /** Returns the time until the next election, and passes over the repeated requests for votes. */
  private long timeout() {
    server.pass(T / 2);
    return T / 2 + server.core.nextDeadline() - server.now;
  }

  private void receiveVote(NodeId voter, long term, boolean isGranted) {
    server.receive(new RequestVoteResponse(LogId.FIRST, voter, A, term, isGranted, 0));
  }

  private void assertTimeoutIsExtendedBy(long nanos) {
    assertThat(timeout()).isBetween(T + nanos, 2 * T + nanos);
  }
}
