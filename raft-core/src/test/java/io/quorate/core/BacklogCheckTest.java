// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Backlog;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.BacklogResponse;
import io.quorate.message.types.CheckMessage.BacklogResponse.Backlogs;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Announcement;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with 1,000 committed entries to apply. The request timeout is 10 T. */
class BacklogCheckTest {
  private static final int LAST = 1000;

  private Server server = start(voters(A, B, C));
  private final List<Effect> effects = new ArrayList<>();

  /** The reports of the followers that answer. */
  private final Map<NodeId, FollowerReport> reports = new TreeMap<>();

  private static Server start(ClusterConfiguration configuration) {
    CoreOptions options = Server.options().with(changed -> {
      changed.maxBatchEntries = LAST;
      changed.requestTimeout = 10 * T;
    });
    return new Server(options, RecoveredLog.bootstrap(configuration));
  }

  private void follow() {
    follow(LAST);
  }

  private void follow(long commit) {
    LogEntry[] entries =
        LongStream.rangeClosed(1, LAST).mapToObj(i -> Server.entry(i, 1)).toArray(LogEntry[]::new);
    server.receiveAppend(B, 1, EntryId.NONE, commit, entries);
    server.settle();
  }

  /** Commits the entries as the leader. Followers that send commands wait for the leader. */
  private void lead(NodeId... senders) {
    server.becomeLeader();
    List<Proposal> commands =
        new ArrayList<>(Collections.nCopies(LAST - 1 - senders.length, new Server.Command("x")));
    for (NodeId sender : senders) {
      commands.add(new Server.Forwarded(Bytes.EMPTY, sender));
    }
    server.step(new Input.Proposals(commands));
    server.settle();
    answer();
    server.settle();
  }

  private void forwardFromB() {
    server.step(new Input.Proposals(List.of(new Server.Forwarded(Bytes.EMPTY, B))));
    server.settle();
  }

  private void report(NodeId follower, long applied) {
    reports.put(follower, new FollowerReport(applied, 0, false, 0, 0));
  }

  private void answer() {
    reports.forEach((id, report) -> server.receiveReport(id, server.core.lastIndex(), report));
  }

  /** Lets a time pass, in which the state machine applies some entries. */
  private void apply(long entries, long time) {
    server.now += time;
    server.step(new Input.Applied(server.core.lastApplied() + entries));
    answer();
    effects.addAll(server.settle());
    answer();
    effects.addAll(server.settle());
  }

  private void crawl() {
    apply(10, T);
    apply(10, T);
  }

  private void ask() {
    server.receive(new BacklogRequest(LogId.FIRST, B, A, server.core.term()));
    effects.addAll(server.flush());
  }

  private void tell(Backlogs backlogs) {
    server.receive(new BacklogResponse(LogId.FIRST, B, A, server.core.term(), backlogs));
    effects.addAll(server.flush());
  }

  /** Returns the requests, and the backlogs in the responses. */
  private List<Object> messages() {
    return only(Effect.SendCheck.class, effects).stream()
        .map(check -> check.message() instanceof BacklogResponse response
            ? response.backlogs()
            : (Object) check.message())
        .toList();
  }

  private boolean isLagging() {
    return requireNonNull(server.core.backlog()).isLagging();
  }

  private List<NodeId> successors() {
    return sent(effects).stream()
        .filter(TimeoutNow.class::isInstance)
        .map(m -> m.to())
        .toList();
  }

  @Test
  @DisplayName("two slow windows show a backlog, and a follower asks once for each heartbeat")
  void slow() {
    follow();
    apply(5, T / 2);
    apply(5, T / 2);
    assertThat(server.core.backlog()).isNull();
    apply(10, T);

    assertThat(server.core.backlog()).isEqualTo(new Backlog(980, 98 * T, false, false));
    assertThat(messages()).containsExactly(new BacklogRequest(LogId.FIRST, A, B, 1));
    server.step(new Input.Failed("broken"));
    assertThat(server.core.backlog()).isNull();
  }

  @Test
  @DisplayName("a single pause is no backlog, however many entries wait")
  void pause() {
    follow();
    apply(1, T / 2);
    for (int i = 0; i < 5; i++) {
      apply(0, T);
    }
    apply(1, T / 10);
    apply(200, T);
    assertThat(server.core.backlog()).isNull();
  }

  @Test
  @DisplayName("a backlog ends below half of the timeout at the slower pace, and not before")
  void ends() {
    follow();
    crawl();
    tell(new Backlogs(0, 0));
    apply(900, T);
    assertThat(server.core.backlog()).isEqualTo(new Backlog(80, 8 * T, true, false));
    apply(31, T / 10);
    assertThat(server.core.backlog()).isNull();
  }

  @Test
  @DisplayName("a follower lags from a quarter of its backlog on a majority, to half on all")
  void lags() {
    follow();
    tell(new Backlogs(0, 0));
    crawl();
    tell(new Backlogs(246, 0));
    assertThat(isLagging()).isFalse();
    tell(new Backlogs(245, 0));
    assertThat(isLagging()).isTrue();
    tell(new Backlogs(980, 490));
    assertThat(isLagging()).isTrue();
    tell(new Backlogs(980, 491));
    assertThat(isLagging()).isFalse();
  }

  @Test
  @DisplayName("a server that lags lets the others try first in an election")
  void campaignsLast() {
    follow();
    crawl();
    tell(new Backlogs(0, 0));
    server.step(new Input.ForgetLeader(B));
    server.step(new Input.ElectionTimeout());
    server.settle();
    long start = server.now;
    server.pass(T / 2); // The last repetition of the requests for votes.
    assertThat(server.core.nextDeadline()).isGreaterThanOrEqualTo(start + 2 * T);
  }

  @Test
  @DisplayName("a restore that outlasts the timeout is a backlog until it ends")
  void restore() {
    SnapshotMetadata snapshot = new SnapshotMetadata(new EntryId(LAST, 1), voters(A, B, C), 0);
    server.receive(new InstallSnapshot(LogId.FIRST, B, A, 1, 1, snapshot));
    server.settle();
    apply(0, 10 * T);
    assertThat(server.core.backlog()).isNull();
    apply(0, T);
    assertThat(server.core.backlog()).isEqualTo(new Backlog(LAST, 11 * T, false, true));
    server.step(new Input.Restored(LAST));
    server.flush();
    assertThat(server.core.backlog()).isNull();
  }

  @Test
  @DisplayName("a witness counts like the best voter, and has no backlog itself")
  void witness() {
    server =
        start(voters(A, B, C).with(C, new Announcement("", new TreeMap<>(), Member.EVERY_VERSION)));
    report(B, 900);
    report(C, 0);
    lead();
    apply(500, T);
    ask();
    assertThat(messages()).containsExactly(new Backlogs(100, 100));

    CoreOptions options = Server.options().with(changed -> {
      changed.witness = true;
      changed.requestTimeout = T;
    });
    server = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
    reports.clear();
    follow();
    apply(0, 10 * T);
    assertThat(server.core.backlog()).isNull();
  }

  @Test
  @DisplayName("a server without a leader asks nobody, and only a leader answers")
  void withoutLeader() {
    follow();
    server.step(new Input.ForgetLeader(B));
    crawl();
    ask();
    assertThat(server.core.backlog()).isNotNull();
    assertThat(messages()).isEmpty();
  }

  @Test
  @DisplayName("a leader answers after an election timeout, and counts only voters that can serve")
  void answers() {
    report(B, 900);
    reports.put(C, new FollowerReport(LAST, 0, true, 0, 0));
    lead();
    ask();
    assertThat(messages()).isEmpty();
    apply(500, T);
    ask();
    server.now += T;
    ask();

    assertThat(messages()).containsExactly(new Backlogs(500, 100), new Backlogs(LAST, 500));
  }

  @Test
  @DisplayName("a diverged leader does not count itself among the voters that can serve")
  void divergedLeader() {
    report(B, 900);
    lead();
    apply(500, T);
    ask();
    assertThat(messages()).containsExactly(new Backlogs(500, 100));

    server.outvote();
    answer();
    server.flush();
    effects.clear();
    ask();
    assertThat(messages()).containsExactly(new Backlogs(LAST, 100));
  }

  @Test
  @DisplayName("a new leader goes on lagging until its followers have had the time to report")
  void newLeader() {
    follow();
    crawl();
    tell(new Backlogs(0, 0));
    server.becomeLeader();
    apply(0, T - 1);
    assertThat(isLagging()).isTrue();
    apply(0, 1);
    assertThat(isLagging()).isFalse();
  }

  @Test
  @DisplayName("a question keeps an idle leader from falling silent")
  void questionWakes() {
    server = new Server(
        Server.options().with(changed -> changed.quiescence = true),
        RecoveredLog.bootstrap(voters(A, B, C)));
    server.becomeLeader();
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.settle();
    server.step(new Input.Applied(1));
    for (int i = 0; i < 3; i++) {
      server.pass(T / 10);
      server.flush();
    }
    ask();
    server.pass(T / 10);
    assertThat(sent(server.flush()))
        .isNotEmpty()
        .noneMatch(message -> message instanceof AppendEntries append && append.silence());
  }

  @Test
  @DisplayName("a leader that lags hands over, and repeats a failed attempt only after a while")
  void handsOver() {
    report(B, LAST);
    report(C, 990);
    lead();
    crawl();
    assertThat(isLagging()).isTrue();
    assertThat(successors()).containsExactly(B);

    server.pass(T);
    apply(10, T);
    assertThat(successors()).containsExactly(B);
    apply(10, 10 * T);
    assertThat(successors()).containsExactly(B, B);
  }

  @Test
  @DisplayName("a leader stays if the others are as slow, are silent, or have no room")
  void stays() {
    report(B, 20);
    lead();
    crawl();
    reports.put(B, new ReportBuilder().lastApplied(LAST).diskFull(true).build());
    crawl();
    reports.clear();
    crawl();
    assertThat(isLagging()).isFalse();
    assertThat(successors()).isEmpty();
  }

  @Test
  @DisplayName("a leader stays if the rest of its backlog fits into the timeout")
  void staysNearTheEnd() {
    report(B, 20);
    lead();
    crawl();
    report(B, LAST);
    apply(900, T);
    assertThat(server.core.backlog()).isEqualTo(new Backlog(80, 8 * T, false, false));
    assertThat(successors()).isEmpty();
  }

  @Test
  @DisplayName("a leader hands over to a follower that only waits for it")
  void guesses() {
    report(B, 0);
    lead(B);
    apply(10, T);
    report(B, 10);
    apply(10, T);
    assertThat(successors()).containsExactly(B);
  }

  @Test
  @DisplayName("a leader does not guess as long as the follower is far behind it")
  void followerIsSlower() {
    report(B, 0);
    lead(B);
    apply(400, T);
    crawl();
    assertThat(server.core.backlog()).isNotNull();
    assertThat(successors()).isEmpty();

    report(B, 420);
    apply(0, 0);
    assertThat(successors()).containsExactly(B);
  }

  @Test
  @DisplayName("a leader does not guess if the follower has a backlog that it may apply")
  void followerHasWork() {
    report(B, 20);
    lead();
    server.pass(T / 10);
    server.flush();
    forwardFromB();
    crawl();
    assertThat(server.core.backlog()).isNotNull();
    assertThat(successors()).isEmpty();
  }

  @ParameterizedTest(name = "lagging: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a leader guesses about the backlog of an earlier term only if it lags")
  void earlierTerm(boolean isLagging) {
    follow();
    crawl();
    tell(isLagging ? new Backlogs(0, 0) : new Backlogs(980, 980));
    server.becomeLeader();
    forwardFromB();
    report(B, 20);
    apply(0, 0);
    assertThat(successors()).isEqualTo(isLagging ? List.of(B) : List.of());
  }

  @Test
  @DisplayName("a leader does not guess soon after a backlog that the others have shared")
  void guessesSeldom() {
    report(B, 20);
    lead();
    crawl();
    report(B, LAST - 20);
    apply(LAST - 20, T);
    assertThat(server.core.backlog()).isNull();

    server.step(
        new Input.Proposals(Collections.nCopies(LAST, new Server.Forwarded(Bytes.EMPTY, B))));
    server.settle();
    reports.clear();
    for (int i = 0; i < 4; i++) {
      server.receiveReport(
          B, 2 * LAST, new FollowerReport(server.core.lastApplied(), 0, false, 0, 0));
      apply(0, 0);
      apply(1, T / 10);
      server.now += T;
    }
    assertThat(server.core.backlog()).isNotNull();
    assertThat(successors()).isEmpty();
  }

  @Test
  @DisplayName("a leader without followers wakes up to measure, as long as entries wait")
  void alone() {
    server = start(voters(A));
    lead();
    assertThat(server.core.nextDeadline()).isLessThanOrEqualTo(server.now + T + 1);
    apply(10, T);
    crawl();
    assertThat(isLagging()).isFalse();
    apply(LAST - 30, T);
    assertThat(server.core.backlog()).isNull();
    assertThat(server.core.nextDeadline()).isGreaterThan(server.now + T + 1);
  }

  @Test
  @DisplayName("without a request timeout, a leader without followers does not wake up to measure")
  void aloneWithoutTimeout() {
    server = new Server(Server.options(), RecoveredLog.bootstrap(voters(A)));
    lead();
    assertThat(server.core.status().commitIndex()).isEqualTo(LAST);
    assertThat(server.core.nextDeadline()).isGreaterThan(server.now + T + 1);
  }

  /** Lets the state machine wait for a thread, and then apply some entries. */
  private void turn(long entries, long time) {
    server.now += time;
    server.step(new Input.ThreadAwaited(time / 2));
    server.step(new Input.ThreadAwaited(time / 2));
    apply(entries, 0);
  }

  @Test
  @DisplayName("a single entry is a backlog if a further command would wait too long for its turns")
  void rareTurns() {
    follow();
    apply(LAST - 2, 0);
    turn(1, 4 * T);
    assertThat(server.core.backlog()).as("after one pause").isNull();
    turn(0, 4 * T);
    assertThat(server.core.backlog()).isEqualTo(new Backlog(1, 12 * T, false, false));
    turn(1, 0);
    assertThat(server.core.backlog()).isNull();
  }

  @Test
  @DisplayName("many entries that fit into one turn are no backlog")
  void fullTurns() {
    follow();
    turn(500, 3 * T);
    turn(0, 3 * T);
    assertThat(server.core.backlog()).isNull();
  }

  @ParameterizedTest(name = "{0} turns")
  @ValueSource(ints = {3, 4})
  @DisplayName("a server lags only if it is more than three turns behind")
  void behindByChance(int turns) {
    follow();
    apply(LAST - turns - 3, 0);
    for (int i = 0; i < 3; i++) {
      turn(1, 4 * T);
    }
    tell(new Backlogs(0, 0));
    assertThat(isLagging()).isEqualTo(turns > 3);
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  @DisplayName("a new leader with rare turns allows for the head start of its predecessor")
  void headStart(int turns) {
    follow();
    apply(LAST - turns - 3, 0);
    for (int i = 0; i < 3; i++) {
      turn(1, 4 * T);
    }
    takeOver();
    report(B, LAST);
    apply(0, 0);
    assertThat(successors()).hasSize(turns > 6 ? 1 : 0);
  }

  @Test
  @DisplayName("a leader with rare turns refuses early only if its followers have work too")
  void rareTurnsOfLeader() {
    report(B, LAST - 1);
    lead();
    apply(LAST - 2, 0);
    turn(1, 4 * T);
    turn(0, 4 * T);
    assertThat(server.core.backlog()).isNotNull();
    report(B, LAST);
    apply(0, 0);
    assertThat(server.core.backlog()).isNull();
    assertThat(successors()).isEmpty();
  }

  /** Gives a leader three commands of a follower that keeps pace, and two long waits for a turn. */
  private void waitForTurnsWithB() {
    reports.clear();
    for (int i = 0; i < 3; i++) {
      forwardFromB();
    }
    report(B, server.core.lastApplied());
    apply(0, 0);
    turn(1, 4 * T);
    report(B, server.core.lastApplied());
    turn(0, 4 * T);
    assertThat(server.core.backlog()).isNotNull();
  }

  @ParameterizedTest(name = "idle for {0} T, leader for {1} T: {2}")
  @CsvSource({"2, 0, true", "0, 0, false", "0, 600, true"})
  @DisplayName("a leader with rare turns does not guess soon after it has taken over a busy group")
  void guessBesideBusyGroups(int idle, int later, boolean guesses) {
    follow();
    apply(LAST, 0);
    server.now += idle * T;
    takeOver();
    report(B, LAST);
    apply(0, 0);
    apply(1, later * T);
    waitForTurnsWithB();
    assertThat(successors()).isEqualTo(guesses ? List.of(B) : List.of());
  }

  @ParameterizedTest(name = "{0} T, by a transfer: {1}")
  @CsvSource({"4, true, true", "6, true, false", "6, false, true"})
  @DisplayName("a leader does not guess if the entries of its predecessor took half of the timeout")
  void slowSuccessor(int time, boolean isTransfer, boolean guesses) {
    follow();
    if (isTransfer) {
      takeOver();
    } else {
      server.becomeLeader();
    }
    report(B, 0);
    apply(0, 0);
    apply(LAST - 1, time * T);
    apply(2, 0);
    server.step(
        new Input.Proposals(Collections.nCopies(LAST, new Server.Forwarded(Bytes.EMPTY, B))));
    server.settle();
    report(B, LAST);
    apply(0, 0);
    crawl();
    assertThat(server.core.backlog()).isNotNull();
    assertThat(successors()).isEqualTo(guesses ? List.of(B) : List.of());
  }

  @Test
  @DisplayName("a leader that takes over a backlog notices it after two short windows")
  void inheritedBacklogIsMeasuredSoon() {
    follow();
    takeOver();
    apply(1, T / 5);
    apply(1, T / 5);
    assertThat(server.core.backlog()).as("after two slow commands").isNull();
    apply(8, T / 5);
    apply(10, T / 5);

    assertThat(server.core.backlog()).isNotNull();
    assertThat(server.core.backlogWith(20).waitNanos()).isEqualTo(20 * T);
  }

  /** Applies entries of which the leader reveals only so many more as committed. */
  private void trailLeaderBy(int entries) {
    follow(2 + entries);
    for (int step = 0; step < 10; step++) {
      apply(2, T / 5);
      server.receiveAppend(B, 1, new EntryId(LAST, 1), server.core.lastApplied() + 2 + entries);
      server.settle();
    }
  }

  @Test
  @DisplayName("a follower that trails its busy leader counts its whole log, also once it leads")
  void withheldEntriesCount() {
    trailLeaderBy(4);
    Backlog whole = new Backlog(980, 98 * T, false, false);
    assertThat(server.core.backlog()).isEqualTo(whole);
    takeOver();
    assertThat(server.core.backlog()).isEqualTo(whole);
  }

  @Test
  @DisplayName("a follower that waits for a slow leader has no backlog of its own")
  void waitingFollower() {
    trailLeaderBy(0);
    assertThat(server.core.backlog()).isNull();
  }

  private void takeOver() {
    server.receive(new TimeoutNow(LogId.FIRST, B, A, 1));
    server.settle();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, 2, true, 0));
    server.settle();
  }

  /** Lets a follower commit so many further entries. */
  private void commit(int count) {
    long last = server.core.lastIndex();
    LogEntry[] entries = LongStream.rangeClosed(last + 1, last + count)
        .mapToObj(i -> Server.entry(i, 1))
        .toArray(LogEntry[]::new);
    server.receiveAppend(B, 1, new EntryId(last, 1), last + count, entries);
    server.settle();
  }

  @Test
  @DisplayName("the waits of reads between two entries are no backlog")
  void waitsOfReads() {
    follow();
    apply(LAST, 0);
    for (int i = 0; i < 3; i++) {
      turn(0, 6 * T);
      commit(1);
      turn(0, T / 5);
      assertThat(server.core.backlog()).isNull();
      apply(1, 0);
    }
  }

  @ParameterizedTest(name = "{0} T later")
  @ValueSource(ints = {59, 61})
  @DisplayName("earlier rare turns count only for a while, and only if an entry waits again")
  void earlierOverload(int later) {
    follow();
    turn(LAST - 1, 4 * T);
    turn(1, 4 * T);
    apply(0, later * T);
    commit(1);
    assertThat(server.core.backlog()).isNull();
    turn(0, T / 5);
    assertThat(server.core.backlog() != null).isEqualTo(later < 60);
  }

  @Test
  @DisplayName("a turn counts with all its batches")
  void sizeOfTurn() {
    follow();
    apply(LAST - 101, 0);
    turn(1, T / 5);
    turn(1, T / 5);
    commit(100);
    apply(99, 0);
    turn(0, T / 5);
    assertThat(server.core.backlog()).isNull();
  }
}
