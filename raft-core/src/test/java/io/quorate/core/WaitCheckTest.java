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
import io.quorate.core.api.WaitLimits;
import io.quorate.core.clock.WaitTimer;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CheckMessage.Wait.Signal;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower whose work waits. The request timeout is 10 T. */
class WaitCheckTest {
  private Server server = start(voters(A, B, C), options -> {});
  private final List<Effect> effects = new ArrayList<>();
  private NodeId leader = B;
  private long commit;

  /** The callers of this follower wait as long as its entries. */
  private boolean hasCallers = true;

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
      if (hasCallers) {
        long wait = commit < server.core.lastIndex() ? server.core.waits().forCommit() + T / 10 : 0;
        server.step(new Input.RequestsWaiting(wait, false, 0, null));
      }
      server.receiveAppend(leader, server.core.term(), server.core.status().last(), commit);
      effects.addAll(server.settle());
      server.step(new Input.Applied(server.core.status().commitIndex()));
    }
  }

  private Wait lastMessage() {
    List<Effect.SendCheck> checks = only(Effect.SendCheck.class, effects);
    return (Wait) checks.getLast().message();
  }

  private Signal questionAfter(int timeouts) {
    hear(timeouts);
    return lastMessage().signal();
  }

  private void tell(NodeId from, Signal type, long askedAt, long lastIndex) {
    server.receive(new Wait(LogId.FIRST, from, A, server.core.term(), type, askedAt, lastIndex));
    effects.addAll(server.flush());
  }

  private void answer(NodeId from, Signal type) {
    tell(from, type, lastMessage().askedAt(), 1);
  }

  private Signal answerTo(Signal question, long lastIndex) {
    tell(C, question, 7, lastIndex);
    assertThat(lastMessage().askedAt())
        .isEqualTo(lastMessage().signal() == Signal.OFFER ? server.now : 7);
    return lastMessage().signal();
  }

  private void replace() {
    assertThat(questionAfter(6)).isEqualTo(Signal.CHALLENGE);
    answer(leader.equals(B) ? C : B, Signal.SUPPORT);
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
    assertThat(answerTo(Signal.WAITING, 0)).as("without a leader").isEqualTo(Signal.WAITING_TOO);
    commit = 1;
    follow(B);
    hear(20);
    assertThat(only(Effect.SendCheck.class, effects)).isEmpty();
    assertThat(answerTo(Signal.CHALLENGE, 0)).isEqualTo(Signal.SERVING);
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.OFFER);
    tell(C, Signal.OFFER, 7, 1);
    server.step(new Input.DiskFull(true));
    hear(1);
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.SERVING);
  }

  @Test
  @DisplayName("E32: a follower whose log is unconfirmed helps to replace no leader")
  void unconfirmed() {
    server = start(voters(A, B, C), options -> options.restartWait = 100 * T);
    server.receiveAppend(B, 1, new EntryId(5, 1), 0);
    append(1, "x");
    assertThat(questionAfter(6)).isEqualTo(Signal.WAITING);
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.WAITING_TOO);
  }

  private boolean tellsFormerLeader() {
    server.receiveAppend(C, 1, EntryId.NONE, 0);
    return only(Effect.SendCheck.class, server.settle()).stream()
        .anyMatch(check -> check.message() instanceof Replaced);
  }

  @Test
  @DisplayName("a former leader that still sends is told now and then that the group serves")
  void tellsOfReplacement() {
    follow(C);
    commit = 2;
    follow(B);
    assertThat(tellsFormerLeader()).as("just after the election").isFalse();
    hear(3);
    assertThat(tellsFormerLeader()).isTrue();
    assertThat(tellsFormerLeader()).as("again at once").isFalse();
    serveThenStall(0);
    hear(3);
    assertThat(tellsFormerLeader()).as("while work waits here too").isFalse();
    commit = 3;
    hear(3);
    server.receiveAppend(B, 3, server.core.status().last(), commit);
    assertThat(tellsFormerLeader()).as("in the batch that begins a term").isFalse();
  }

  @Test
  @DisplayName("the news of a replacement ends only the leadership of an earlier term")
  void hearsOfReplacement() {
    server.becomeLeader();
    server.receive(new Replaced(LogId.FIRST, C, A, 1));
    assertThat(server.core.role()).isEqualTo(RaftRole.LEADER);

    server.receive(new Replaced(LogId.FIRST, C, A, 2));

    assertThat(server.core.role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(server.core.term()).isEqualTo(2);
  }

  @Test
  @DisplayName("a voter without callers joins a challenge if the leader does not answer its offers")
  void unansweredOffer() {
    commit = 1;
    follow(B);
    for (int i = 0; i < 3; i++) {
      assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.OFFER);
      hear(1);
      tell(B, Signal.SERVING, server.now - T, 1);
    }
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.OFFER);
    hear(6);
    assertThat(answerTo(Signal.CHALLENGE, 1))
        .as("one lost offer is forgotten")
        .isEqualTo(Signal.OFFER);
    hear(1);
    tell(B, Signal.SERVING, 0, 1);
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.OFFER);
    hear(1);

    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.SUPPORT);
  }

  @Test
  @DisplayName("a challenge wakes a quiescent leader, and a plain question does not")
  void quiescentLeader() {
    server = start(voters(A, B, C), options -> options.quiescence = true);
    server.becomeLeader();
    hearFollowers();
    server.step(new Input.Applied(1));
    for (Signal question : List.of(Signal.WAITING, Signal.WAITING, Signal.CHALLENGE)) {
      server.pass(T / 10);
      hearFollowers();
      tell(C, question, 7, 1);
      server.pass(T / 10);

      assertThat(sent(server.flush()))
          .isNotEmpty()
          .allMatch(
              heartbeat -> ((AppendEntries) heartbeat).silence() == (question == Signal.WAITING));
    }
  }

  private boolean takesOffer() {
    effects.clear();
    tell(C, Signal.OFFER, 7, 1);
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
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.SERVING);
    assertThat(takesOffer()).isFalse();
    hearFollowers();
    assertThat(takesOffer()).isTrue();
    assertThat(takesOffer()).isFalse();
    server.pass(T);
    hearFollowers();
    assertThat(takesOffer()).isFalse();

    commit = 2;
    follow(B);
    hear(3);
    assertThat(answerTo(Signal.CHALLENGE, 2))
        .as("no offer to lead again")
        .isEqualTo(Signal.SERVING);
  }

  @Test
  @DisplayName("a follower campaigns after half of the timeout, once a quorum supports it")
  void challenges() {
    server = start(voters(A, B, C, NodeId.of("d")), options -> {});
    follow(B);
    assertThat(questionAfter(4)).isEqualTo(Signal.WAITING);
    assertThat(questionAfter(2)).isEqualTo(Signal.CHALLENGE);
    answer(B, Signal.WAITING_TOO);
    answer(C, Signal.SUPPORT);
    assertThat(server.core.term()).isEqualTo(1);

    answer(NodeId.of("d"), Signal.SUPPORT);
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
    tell(C, Signal.SUPPORT, askedAt, 1);
    tell(C, Signal.SUPPORT, askedAt, 1);
    assertThat(server.core.term()).isEqualTo(1);
  }

  @Test
  @DisplayName("a follower supports a challenger with all its entries, and then votes for it")
  void supports() {
    follow(B);
    hear(6);
    long askedAt = lastMessage().askedAt();
    assertThat(answerTo(Signal.CHALLENGE, 0)).isEqualTo(Signal.WAITING_TOO);
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.SUPPORT);
    tell(C, Signal.SUPPORT, askedAt, 1);
    server.receiveVoteRequest(C, 2, new EntryId(1, 1));
    assertThat(server.core.status().votedFor()).isEqualTo(C);
  }

  @Test
  @DisplayName("a follower that waits only a little joins a challenger for a while")
  void joins() {
    follow(B);
    hear(1);
    assertThat(answerTo(Signal.WAITING, 1)).isEqualTo(Signal.WAITING_TOO);
    tell(C, Signal.CHALLENGE, 7, 1);
    assertThat(lastMessage().signal()).isEqualTo(Signal.CHALLENGE);
    assertThat(questionAfter(3)).isEqualTo(Signal.WAITING);
  }

  @Test
  @DisplayName("the verdict of another group counts at once, but only against the same server")
  void verdictOfAnotherGroup() {
    hasCallers = false;
    commit = 1;
    follow(B);
    server.step(new Input.RequestsWaiting(0, false, 0, C));
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.OFFER);
    server.step(new Input.RequestsWaiting(0, false, 0, B));
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.SUPPORT);
    assertThat(server.core.waits().leaderReplacedAt(server.now)).isNull();

    replace();

    assertThat(server.core.waits().leaderReplacedAt(server.now)).isEqualTo(B);
  }

  @Test
  @DisplayName("the verdict of another group ends no promise for a lease")
  void adoptedVerdictKeepsPromise() {
    server = start(voters(A, B, C), options -> options.leaseShare = 0.9);
    commit = 1;
    follow(B);
    hear(1);
    server.step(new Input.RequestsWaiting(0, false, 0, B));

    tell(C, Signal.CHALLENGE, 7, 1);
    server.receiveVoteRequest(C, 2, new EntryId(1, 1));

    assertThat(only(Effect.SendCheck.class, effects))
        .map(check -> ((Wait) check.message()).signal())
        .doesNotContain(Signal.SUPPORT, Signal.CHALLENGE);
    assertThat(server.core.term()).isEqualTo(1);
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
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.WAITING_TOO);
    server.receiveVoteRequest(C, 2, new EntryId(1, 1));
    assertThat(server.core.term()).isEqualTo(1);

    assertThat(questionAfter(2)).isEqualTo(Signal.CHALLENGE);
    assertThat(sent(effects))
        .extracting(message -> ((AppendEntriesResponse) message).report().promiseNanos())
        .containsOnly(0L);
  }

  @Test
  @DisplayName("the third leader stays until there was a calm time, which doubles")
  void movesOnce() {
    follow(B);
    replace();
    follow(C);
    replace();
    follow(B);
    assertThat(questionAfter(100)).isEqualTo(Signal.WAITING);
    serveThenStall(11);
    assertThat(questionAfter(6)).isEqualTo(Signal.WAITING);
    serveThenStall(21);
    replace();
  }

  @Test
  @DisplayName("a slow leader that is elected again is replaced again")
  void sameLeader() {
    follow(C);
    hear(2);
    follow(B);
    replace();
    follow(C);
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);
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
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.WAITING_TOO);
    append(1, "x".repeat(64 << 10));
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);
    replace();
  }

  @Test
  @DisplayName("requests count against the leader only once some have timed out")
  void requests() {
    hasCallers = false;
    commit = 1;
    follow(B);
    server.step(new Input.RequestsWaiting(9 * T, false, 0, null));
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);
    server.step(new Input.RequestsWaiting(10 * T, true, 0, null));
    replace();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("commits that are slow again and again add up, if callers wait long or time out")
  void standingQueue(boolean timeOut) {
    hasCallers = false;
    follow(B);
    for (int i = 0; i < 5; i++) {
      assertThat(questionAfter(3)).isEqualTo(Signal.WAITING);
      serveThenStall(1);
    }
    server.step(new Input.RequestsWaiting(timeOut ? 0 : 5 * T, timeOut, 0, null));
    assertThat(questionAfter(3)).isEqualTo(Signal.CHALLENGE);

    serveThenStall(40);
    assertThat(questionAfter(3)).as("once, after a calm time").isEqualTo(Signal.WAITING);
  }

  @Test
  @DisplayName("slow commits do not add up while this server's own disk is slow")
  void unevenDisk() {
    hasCallers = false;
    follow(B);
    for (int i = 0; i < 5; i++) {
      hear(3);
      serveThenStall(1);
    }
    EntryId last = server.core.status().last();
    server.receiveAppend(B, 1, last, commit, entry(last.index() + 1, 1));
    server.flush();
    server.pass(T);
    server.settle();
    server.step(new Input.RequestsWaiting(0, true, 0, null));

    assertThat(questionAfter(3)).isEqualTo(Signal.WAITING);
  }

  @Test
  @DisplayName("a heartbeat of the leader's server shows that no large entry is in the way")
  void serverHeartbeat() {
    follow(B);
    for (int i = 0; i < 6; i++) {
      server.now += T;
      server.step(new Input.RequestsWaiting(server.now, false, server.now, null));
      effects.addAll(server.flush());
    }
    assertThat(lastMessage().signal()).isEqualTo(Signal.CHALLENGE);
  }

  @Test
  @DisplayName("a leader that waits for its state machine is not challenged")
  void excused() {
    follow(B);
    hear(6);
    answer(B, Signal.APPLYING);
    answer(C, Signal.SUPPORT);
    assertThat(questionAfter(4)).isEqualTo(Signal.WAITING);
  }

  @Test
  @DisplayName("a leader names its state machine only while it commits promptly")
  void leaderAnswers() {
    server.becomeLeader();
    server.now += T;
    server.receiveAccepted(B, 1);
    server.settle();
    assertThat(answerTo(Signal.WAITING, 1)).isEqualTo(Signal.SERVING);
    server.now += T;
    server.propose("x");
    server.settle();
    assertThat(answerTo(Signal.WAITING, 1)).isEqualTo(Signal.APPLYING);
    server.now += T;
    server.settle();
    assertThat(answerTo(Signal.WAITING, 1)).isEqualTo(Signal.WAITING_TOO);
    assertThat(server.core.waits().forCommit()).isEqualTo(T);
  }

  @Test
  @DisplayName("a follower with a full disk or without election timers challenges no leader")
  void unfit() {
    follow(B);
    server.step(new Input.DiskFull(true));
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);

    server = start(voters(A, B, C), options -> options.electionTimers = false);
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);
  }

  @Test
  @DisplayName(
      "a follower that has lost its disk supports nobody, because its vote would not count")
  void lostDisk() {
    TreeMap<NodeId, Member> details = new TreeMap<>(Map.of(A, Member.UNKNOWN.withDiskId(99)));
    SnapshotMetadata base = SnapshotMetadata.bootstrap(voters(A, B, C).withDetails(details));
    server = new Server(
        Server.options().with(options -> options.requestTimeout = 10 * T),
        new RecoveredLog(HardState.ofNewDisk(5), base, 0, List.of(), List.of()));
    follow(B);
    hear(9);
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.WAITING_TOO);
  }

  @Test
  @DisplayName("a follower without callers begins no challenge")
  void noCallers() {
    hasCallers = false;
    follow(B);
    assertThat(questionAfter(30)).isEqualTo(Signal.WAITING);
  }

  @Test
  @DisplayName("a witness leaves the first challenges to voters that can serve")
  void witnessWaits() {
    server = start(voters(A, B, C), options -> options.witness = true);
    follow(B);
    assertThat(questionAfter(6)).isEqualTo(Signal.WAITING);
    assertThat(questionAfter(2)).isEqualTo(Signal.CHALLENGE);
  }

  @Test
  @DisplayName("a follower without election timers does not offer to lead")
  void noOffer() {
    server = start(voters(A, B, C), options -> options.electionTimers = false);
    follow(B);
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.SERVING);
  }

  @Test
  @DisplayName("a challenger that has been removed meanwhile does not campaign")
  void removed() {
    follow(B);
    hear(6);
    for (NodeId voter : List.of(B, C)) {
      server.receive(new PreVoteResponse(LogId.FIRST, voter, A, 1, false, 0, 9));
    }
    answer(C, Signal.SUPPORT);
    assertThat(server.core.term()).isEqualTo(1);
  }

  @Test
  @DisplayName("three leaders that others have elected are not replaced without a calm time either")
  void otherMoves() {
    for (NodeId next : List.of(B, C, B)) {
      follow(next);
      hear(2);
    }
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);
  }

  @Test
  @DisplayName("a server without a vote does not campaign")
  void noVoter() {
    server = start(voters(B, C), options -> {});
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);
    answer(B, Signal.SUPPORT);
    answer(C, Signal.SUPPORT);
    assertThat(server.core.term()).isEqualTo(1);
  }

  @Test
  @DisplayName(
      "a follower that lacks committed entries blames itself, and learns that others serve")
  void behind() {
    commit = 5;
    follow(B);
    assertThat(questionAfter(9)).isEqualTo(Signal.WAITING);
    answer(C, Signal.SERVING);

    assertThat(server.core.status().commitIndex()).isEqualTo(1);
    assertThat(server.core.waits().forEntries()).isEqualTo(9 * T);
    assertThat(server.core.waits().ofSlowestStep()).isEqualTo(9 * T);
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
  @DisplayName("a leader with slow commits tells the followers that lack committed entries")
  void tellsOfSlowCommits() {
    server.becomeLeader();
    server.receiveAccepted(B, 1);
    server.propose("x");
    assertThat(only(Effect.SendCheck.class, server.settle())).isEmpty();
    server.now += 2 * T;

    effects.addAll(server.flush());
    effects.addAll(server.flush());

    assertThat(only(Effect.SendCheck.class, effects))
        .map(check -> check.message().to())
        .containsExactly(C);
    assertThat(lastMessage())
        .isEqualTo(new Wait(LogId.FIRST, A, C, 1, Signal.WAITING, WaitLimits.NEVER, 2));
  }

  @Test
  @DisplayName("the wait for a commit goes on when a new leader overwrites the waiting entries")
  void overwrittenEntries() {
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1, "x"), entry(2, 1, "y"));
    server.settle();
    server.now += 9 * T;

    server.receiveAppend(C, 2, EntryId.NONE, 0, entry(1, 2, "z"));
    server.settle();

    assertThat(server.core.waits().forCommit()).isEqualTo(9 * T);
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
    assertThat(answerTo(Signal.CHALLENGE, 1)).isEqualTo(Signal.SERVING);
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
