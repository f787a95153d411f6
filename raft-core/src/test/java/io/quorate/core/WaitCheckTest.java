// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.AppendEntries;
import io.quorate.message.AppendEntriesResponse;
import io.quorate.message.PreVote;
import io.quorate.message.RequestVote;
import io.quorate.message.TimeoutNow;
import io.quorate.message.WaitMessage;
import io.quorate.message.WaitMessage.Type;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower whose work waits. The request timeout is 10 T. */
class WaitCheckTest {
  private Server server = start(voters(A, B, C), options -> {});
  private final List<Effect> effects = new ArrayList<>();
  private NodeId leader = B;
  private long commit;

  private static Server start(ClusterConfiguration members, Consumer<CoreOptions.Draft> changes) {
    CoreOptions options = Server.options().with(draft -> {
      draft.requestTimeout = 10 * T;
      draft.checkQuorum = true;
      draft.stickiness = true;
    });
    return new Server(options.with(changes), RecoveredLog.bootstrap(members));
  }

  /** Receives an entry of the leader of the next term. */
  private void follow(NodeId next) {
    leader = next;
    append(server.core.term() + 1, "x");
  }

  private void append(long term, String command) {
    EntryId last = server.core.status().last();
    server.receiveAppend(leader, term, last, commit, entry(last.index() + 1, term, command));
    server.settle();
  }

  /** Receives heartbeats for some election timeouts, and applies what is committed. */
  private void hear(int timeouts) {
    effects.clear();
    for (int i = 0; i < 10 * timeouts; i++) {
      server.now += T / 10;
      server.receiveAppend(leader, server.core.term(), server.core.status().last(), commit);
      effects.addAll(server.settle());
      server.step(new Input.Applied(server.core.status().commitIndex()));
    }
  }

  private WaitMessage lastMessage() {
    List<Effect.SendCheck> checks = only(Effect.SendCheck.class, effects);
    return WaitMessage.of(checks.get(checks.size() - 1).message());
  }

  private Type questionAfter(int timeouts) {
    hear(timeouts);
    return lastMessage().type();
  }

  private void tell(NodeId from, Type type, long askedAt, long lastIndex) {
    server.receive(new WaitMessage(type, askedAt, lastIndex)
        .toMessage(LogId.FIRST, from, A, server.core.term()));
    effects.addAll(server.flush());
  }

  private void answer(NodeId from, Type type) {
    tell(from, type, lastMessage().askedAt(), 1);
  }

  private Type answerTo(Type question, long lastIndex) {
    tell(C, question, 7, lastIndex);
    assertThat(lastMessage().askedAt()).isEqualTo(7);
    return lastMessage().type();
  }

  private void replace() {
    assertThat(questionAfter(6)).isEqualTo(Type.CHALLENGE);
    answer(leader.equals(B) ? C : B, Type.SUPPORT);
    assertThat(server.core.role()).isEqualTo(RaftRole.CANDIDATE);
  }

  private void serveThenStall(int timeouts) {
    commit = server.core.lastIndex();
    hear(timeouts);
    append(server.core.term(), "x");
  }

  @Test
  @DisplayName(
      "a follower of a healthy leader asks nothing, and only offers to lead for a challenger")
  void healthy() {
    commit = 1;
    follow(B);
    hear(20);
    assertThat(only(Effect.SendCheck.class, effects)).isEmpty();
    assertThat(answerTo(Type.CHALLENGE, 0)).isEqualTo(Type.SERVING);
    assertThat(answerTo(Type.CHALLENGE, 1)).isEqualTo(Type.OFFER);
    tell(C, Type.OFFER, 7, 1);
    server.step(new Input.DiskFull(true));
    hear(1);
    assertThat(answerTo(Type.CHALLENGE, 1)).isEqualTo(Type.SERVING);
  }

  private boolean takesOffer() {
    effects.clear();
    tell(C, Type.OFFER, 7, 1);
    return sent(effects).contains(new TimeoutNow(LogId.FIRST, A, C, 1));
  }

  private void hearFollowers() {
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.settle();
  }

  @Test
  @DisplayName("a leader takes an offer only if all voters answer, and once in a request timeout")
  void offer() {
    server.becomeLeader();
    server.now += T;
    server.receiveAccepted(C, 1);
    assertThat(answerTo(Type.CHALLENGE, 1)).isEqualTo(Type.SERVING);
    assertThat(takesOffer()).isFalse();
    hearFollowers();
    assertThat(takesOffer()).isTrue();
    assertThat(takesOffer()).isFalse();
    server.pass(T);
    hearFollowers();
    assertThat(takesOffer()).isFalse();
  }

  @Test
  @DisplayName("a follower campaigns after half of the timeout, once a quorum supports it")
  void challenges() {
    server = start(voters(A, B, C, NodeId.of("d")), options -> {});
    follow(B);
    assertThat(questionAfter(4)).isEqualTo(Type.WAITING);
    assertThat(questionAfter(2)).isEqualTo(Type.CHALLENGE);
    answer(B, Type.WAITING_TOO);
    answer(C, Type.SUPPORT);
    assertThat(server.core.term()).isEqualTo(1);

    answer(NodeId.of("d"), Type.SUPPORT);
    assertThat(sentAfterWrite(effects))
        .contains(new RequestVote(LogId.FIRST, A, C, 2, new EntryId(1, 1), false));
  }

  @Test
  @DisplayName("support that comes late does not count, because an election would fail too")
  void lateSupport() {
    follow(B);
    hear(6);
    long askedAt = lastMessage().askedAt();
    server.now += T;
    tell(C, Type.SUPPORT, askedAt, 1);
    tell(C, Type.SUPPORT, askedAt, 1);
    assertThat(server.core.term()).isEqualTo(1);
  }

  @Test
  @DisplayName("a follower supports a challenger with all its entries, and then votes for it")
  void supports() {
    follow(B);
    hear(6);
    long askedAt = lastMessage().askedAt();
    assertThat(answerTo(Type.CHALLENGE, 0)).isEqualTo(Type.WAITING_TOO);
    assertThat(answerTo(Type.CHALLENGE, 1)).isEqualTo(Type.SUPPORT);
    tell(C, Type.SUPPORT, askedAt, 1);
    server.receiveVoteRequest(C, 2, new EntryId(1, 1));
    assertThat(server.core.status().votedFor()).isEqualTo(C);
  }

  @Test
  @DisplayName("a follower that waits only a little joins a challenger for a while")
  void joins() {
    follow(B);
    hear(1);
    assertThat(answerTo(Type.WAITING, 1)).isEqualTo(Type.WAITING_TOO);
    tell(C, Type.CHALLENGE, 7, 1);
    assertThat(lastMessage().type()).isEqualTo(Type.CHALLENGE);
    assertThat(questionAfter(3)).isEqualTo(Type.WAITING);
  }

  @Test
  @DisplayName("a replaced leader gets no pre-vote for some time")
  void shuns() {
    follow(B);
    replace();
    server.settle();
    PreVote request = new PreVote(LogId.FIRST, B, A, 3, new EntryId(9, 1));
    server.receive(request);
    assertThat(sent(server.flush())).isEmpty();
    server.now += 4 * T;
    server.receive(request);
    assertThat(sent(server.flush())).hasSize(1);
  }

  @Test
  @DisplayName("with leases, a follower renews no promise, and keeps the last one")
  void keepsPromise() {
    server = start(voters(A, B, C), options -> options.leaseShare = 0.9);
    follow(B);
    hear(5);
    assertThat(answerTo(Type.CHALLENGE, 1)).isEqualTo(Type.WAITING_TOO);
    server.receiveVoteRequest(C, 2, new EntryId(1, 1));
    assertThat(server.core.term()).isEqualTo(1);

    assertThat(questionAfter(2)).isEqualTo(Type.CHALLENGE);
    assertThat(sent(effects))
        .extracting(message -> ((AppendEntriesResponse) message).report().promiseNanos())
        .containsOnly(0L);
  }

  @Test
  @DisplayName("the next leader stays until there was a calm time, which doubles")
  void movesOnce() {
    follow(B);
    replace();
    follow(C);
    assertThat(questionAfter(100)).isEqualTo(Type.WAITING);
    serveThenStall(11);
    replace();
    follow(B);
    serveThenStall(11);
    assertThat(questionAfter(6)).isEqualTo(Type.WAITING);
    serveThenStall(21);
    replace();
  }

  @Test
  @DisplayName("a slow leader that is elected again is replaced again")
  void sameLeader() {
    follow(B);
    replace();
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Type.WAITING);
    replace();
  }

  @Test
  @DisplayName("a large entry may take any time on its way, and gives the leader more time")
  void largeEntry() {
    follow(B);
    for (int i = 0; i < 20; i++) {
      server.now += T;
      server.flush();
    }
    assertThat(answerTo(Type.CHALLENGE, 1)).isEqualTo(Type.WAITING_TOO);
    append(1, "x".repeat(64 << 10));
    assertThat(questionAfter(9)).isEqualTo(Type.WAITING);
    replace();
  }

  @Test
  @DisplayName("requests count against the leader only once some have timed out")
  void requests() {
    commit = 1;
    follow(B);
    server.step(new Input.RequestsWaiting(9 * T, false));
    assertThat(questionAfter(9)).isEqualTo(Type.WAITING);
    server.step(new Input.RequestsWaiting(10 * T, true));
    replace();
  }

  @Test
  @DisplayName("a leader that waits for its state machine is not challenged")
  void excused() {
    follow(B);
    hear(6);
    answer(B, Type.APPLYING);
    answer(C, Type.SUPPORT);
    assertThat(questionAfter(4)).isEqualTo(Type.WAITING);
  }

  @Test
  @DisplayName("a leader names its state machine only while it commits promptly")
  void leaderAnswers() {
    server.becomeLeader();
    server.now += T;
    server.receiveAccepted(B, 1);
    server.propose("x");
    server.settle();
    for (Type expected : List.of(Type.SERVING, Type.APPLYING, Type.WAITING_TOO)) {
      assertThat(answerTo(Type.WAITING, 1)).isEqualTo(expected);
      server.now += T;
      server.settle();
    }
    assertThat(server.core.waits().forCommit()).isEqualTo(3 * T);
  }

  @Test
  @DisplayName("a follower with a full disk or without election timers challenges no leader")
  void unfit() {
    follow(B);
    server.step(new Input.DiskFull(true));
    assertThat(questionAfter(9)).isEqualTo(Type.WAITING);

    server = start(voters(A, B, C), options -> options.electionTimers = false);
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Type.WAITING);
  }

  @Test
  @DisplayName("a server without a vote does not campaign")
  void noVoter() {
    server = start(voters(B, C), options -> {});
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Type.WAITING);
    answer(B, Type.SUPPORT);
    answer(C, Type.SUPPORT);
    assertThat(server.core.term()).isEqualTo(1);
  }

  @Test
  @DisplayName(
      "a follower that lacks committed entries blames itself, and learns that others serve")
  void behind() {
    commit = 5;
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Type.WAITING);
    answer(C, Type.SERVING);

    assertThat(server.core.status().commitIndex()).isEqualTo(1);
    assertThat(server.core.waits().forEntries()).isEqualTo(9 * T);
    assertThat(server.core.waits().committedAt()).isZero();
    assertThat(server.core.waits().groupSlowAt()).isNegative();
    assertThat(server.core.waits().otherServedAt()).isEqualTo(server.now);
  }

  @Test
  @DisplayName("a leader tells its commit index also to a follower that has acknowledged nothing")
  void tellsCommit() {
    server.becomeLeader();
    server.receiveAccepted(B, 1);
    server.pass(T / 10);
    assertThat(sent(server.flush()))
        .contains(new AppendEntries(LogId.FIRST, A, C, 1, 2, EntryId.NONE, List.of(), 1, 0));
  }

  @Test
  @DisplayName("a quiescent witness waits neither for heartbeats nor for a state machine")
  void quiescentWitness() {
    server = start(voters(A, B, C), options -> options.witness = true);
    follow(B);
    server.receive(
        new AppendEntries(LogId.FIRST, B, A, 1, 1, new EntryId(1, 1), List.of(), 1, 0, true));
    server.settle();
    server.now += 100 * T;
    server.flush();
    assertThat(answerTo(Type.CHALLENGE, 1)).isEqualTo(Type.SERVING);
  }

  @Test
  @DisplayName("a timer keeps the oldest entry for any time, and forgets entries that are removed")
  void timer() {
    WaitTimer timer = new WaitTimer(10 * T);
    for (int i = 0; i < 1000; i++) {
      assertThat(timer.update(0, i + 1, i * T / 10)).isEqualTo(i * T / 10);
    }
    assertThat(timer.update(950, 1000, 100 * T)).isBetween(4 * T, 5 * T);
    assertThat(timer.update(950, 950, 100 * T)).isZero();
    assertThat(timer.update(950, 1000, 101 * T)).isZero();
  }
}
