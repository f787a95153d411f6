// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.message.types.CopyEntries;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The consent to late commit notices, and the reports that can wait. */
class CommitCoalescingTest {
  private static final long SHORT = 2;
  private static final long LONG = 20;

  private record Transfer(NodeId target) implements TransferRequest {}

  private Server server = start(A, B, C);

  private static Server start(NodeId... voters) {
    CoreOptions options = Server.options().with(draft -> {
      draft.commitDelay = SHORT;
      draft.coalescingDelay = LONG;
    });
    Server started = new Server(options, RecoveredLog.bootstrap(voters(voters)));
    started.step(new Input.Coalescing(true));
    return started;
  }

  private void lead() {
    server.becomeLeader();
    acceptAll();
    server.step(new Input.Applied(1));
  }

  private void acceptAll() {
    server.receiveAccepted(B, server.core.lastIndex());
    server.receiveAccepted(C, server.core.lastIndex());
    server.settle();
  }

  private void commit() {
    server.propose("x");
    server.settle();
    acceptAll();
  }

  private void consent(NodeId follower, long delay) {
    long term = server.core.status().term();
    server.receive(new CommitDelay(LogId.FIRST, follower, A, term, delay));
  }

  /** Returns the receivers of the notices that are due after this time, without heartbeats. */
  private List<NodeId> toldAfter(long time) {
    server.now += time;
    return sent(server.flush()).stream()
        .filter(AppendEntries.class::isInstance)
        .map(Message::to)
        .toList();
  }

  private void commitWithoutTellingB() {
    lead();
    consent(B, LONG);
    commit();
    assertThat(toldAfter(SHORT)).containsExactly(C);
  }

  private List<Long> consents() {
    return only(Effect.SendCheck.class, server.settle()).stream()
        .map(check -> ((CommitDelay) check.message()).delayNanos())
        .toList();
  }

  private void follow() {
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    assertThat(consents()).containsExactly(LONG);
  }

  @Test
  void onlyAFollowerThatHasAgreedIsToldLate() {
    commitWithoutTellingB();

    assertThat(server.core.nextDeadline()).isEqualTo(LONG);
    assertThat(toldAfter(LONG - SHORT)).containsExactly(B);
  }

  @Test
  void theDelayStaysWithinTheLimitsOfTheLeader() {
    lead();
    consent(B, Long.MAX_VALUE);
    consent(C, Long.MIN_VALUE);
    commit();

    assertThat(toldAfter(SHORT)).containsExactly(C);
    assertThat(toldAfter(LONG - SHORT)).containsExactly(B);
  }

  @Test
  void aWithdrawalEndsTheDelay() {
    commitWithoutTellingB();
    consent(B, 0);

    assertThat(toldAfter(0)).containsExactly(B);
  }

  @Test
  void aConsentExpires() {
    commitWithoutTellingB();
    server.now = CommitCoalescing.CONSENT_DELAYS * LONG;
    commit();

    assertThat(toldAfter(SHORT)).containsExactly(B, C);
  }

  @ParameterizedTest
  @ValueSource(strings = {"transfer", "change", "failure"})
  void nothingWaitsWhileTheLeaderNeedsItsFollowers(String reason) {
    commitWithoutTellingB();
    server.step(
        switch (reason) {
          case "transfer" -> new Input.Transfer(new Transfer(C));
          case "change" -> new Input.Change(new Server.Change(MembershipChange.NONE.remove(C)));
          default -> new Input.ApplyFailed(2, "planned");
        });

    assertThat(toldAfter(0)).contains(B);
    assertThat(server.core.canDiskReportWait()).isFalse();
    assertThat(server.core.canApplyReportWait()).isFalse();
  }

  @Test
  void aFollowerRenewsItsConsentOnlyWhileEntriesArrive() {
    follow();
    assertThat(consents()).isEmpty();
    server.now += CommitCoalescing.CONSENT_DELAYS / 2 * LONG;
    assertThat(consents()).containsExactly(LONG);

    server.receiveAppend(B, 1, new EntryId(1, 1), 1);
    server.now += CommitCoalescing.CONSENT_DELAYS * LONG;
    assertThat(consents()).isEmpty();
  }

  @Test
  void aNewLeaderGetsANewConsent() {
    follow();
    server.receiveAppend(C, 2, new EntryId(1, 1), 0, entry(2, 2));

    assertThat(consents()).containsExactly(LONG);
  }

  @Test
  void aFollowerWithdrawsOnce() {
    follow();
    server.step(new Input.Coalescing(false));

    assertThat(consents()).containsExactly(0L);
    assertThat(server.core.canDiskReportWait()).isFalse();
    assertThat(server.core.canApplyReportWait()).isFalse();
  }

  @Test
  void aFollowerThatRelaysEntriesWithdraws() {
    follow();
    server.receive(new CopyEntries(LogId.FIRST, C, A, 1, EntryId.NONE));

    assertThat(consents()).containsExactly(0L);
  }

  @Test
  void aFollowerIgnoresAConsent() {
    follow();
    consent(C, LONG);

    assertThat(server.flush()).isEmpty();
  }

  @Test
  void theReportsOfAFollowerWaitWhileItKeepsPace() {
    assertThat(server.core.canDiskReportWait()).isFalse();
    assertThat(server.core.canApplyReportWait()).isFalse();
    follow();
    assertThat(server.core.canDiskReportWait()).isTrue();
    assertThat(server.core.canApplyReportWait()).isTrue();

    server.receiveAppend(B, 1, new EntryId(1, 1), 1, entry(2, 1));
    assertThat(server.core.canApplyReportWait()).isFalse();
    server.flush();
    server.step(new Input.ApplyFailed(1, "planned"));
    assertThat(server.core.canDiskReportWait()).isFalse();
    assertThat(server.core.canApplyReportWait()).isFalse();
  }

  @Test
  void theDiskOfALeaderIsUrgentOnceAFollowerIsAhead() {
    lead();
    server.propose("x");
    server.flush();
    assertThat(server.core.canDiskReportWait()).isTrue();

    server.receiveAccepted(B, 2);
    assertThat(server.core.canDiskReportWait()).isFalse();
  }

  @Test
  void theDiskOfAnOnlyVoterIsUrgent() {
    server = start(A).becomeLeader();

    assertThat(server.core.canDiskReportWait()).isFalse();
  }

  @Test
  void theStateMachineIsUrgentForANewTermAndForForwardedCommands() {
    server.becomeLeader();
    acceptAll();
    assertThat(server.core.canApplyReportWait()).isFalse();
    server.step(new Input.Applied(1));
    assertThat(server.core.canApplyReportWait()).isTrue();

    server.step(new Input.Proposals(List.of(new Server.Forwarded(Bytes.utf8("x"), B))));
    assertThat(server.core.canApplyReportWait()).isFalse();
  }
}
