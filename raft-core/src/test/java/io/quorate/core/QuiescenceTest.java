// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Server.Change;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Groups that have nothing to do send no messages, and wake up in time. */
class QuiescenceTest {
  private static final long HEARTBEAT = T / 10;

  private static CoreOptions options() {
    return Server.options().with(options -> {
      options.preVote = true;
      options.checkQuorum = true;
      options.stickiness = true;
      options.quiescence = true;
    });
  }

  private static Server leader() {
    return leader(options());
  }

  private static Server leader(CoreOptions options) {
    Server server = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
    server.step(new Input.ElectionTimeout());
    server.receive(new PreVoteResponse(LogId.FIRST, B, A, 1, true, 0, 0));
    server.flush();
    server.completeWrites();
    server.receive(new RequestVoteResponse(LogId.FIRST, B, A, 1, true, 0));
    server.flush();
    server.completeWrites();
    return server;
  }

  /** Lets the followers answer everything that the leader sends, for this time. */
  private static int exchange(Server leader, long nanos, NodeId... answering) {
    return exchange(leader, nanos, message -> answer(leader, message, answering));
  }

  private static int exchange(Server leader, long nanos, Consumer<Message> network) {
    long end = leader.now + nanos;
    int sent = 0;
    while (leader.now < end) {
      for (Effect effect : leader.flush()) {
        if (effect instanceof Effect.Apply apply) {
          List<LogEntry> entries = apply.entries();
          leader.step(new Input.Applied(entries.getLast().index()));
        } else if (effect instanceof Effect.Persist) {
          leader.completeWrites();
        } else if (effect instanceof Effect.Send send) {
          sent += send.messages().size();
          send.messages().forEach(network);
        }
      }
      leader.now += HEARTBEAT / 2;
      if (leader.now >= leader.core.nextDeadline()) {
        leader.step(new Input.TimePassed());
      }
    }
    return sent;
  }

  private static void answer(Server leader, Message message, NodeId... answering) {
    if (message instanceof AppendEntries append && List.of(answering).contains(append.to())) {
      leader.now++;
      leader.receive(new AppendEntriesResponse(
          LogId.FIRST,
          append.to(),
          A,
          append.term(),
          append.session(),
          append.round(),
          new Accepted(append.lastIndex()),
          0,
          new ReportBuilder()
              .lastApplied(append.leaderCommit())
              .electionTimeoutNanos(T)
              .quiescent(append.silence())
              .build()));
    }
  }

  private record ToAnyVoter() implements TransferRequest {
    @Override
    public @Nullable NodeId target() {
      return null;
    }
  }

  private static Server quiescentLeader() {
    Server leader = leader();
    exchange(leader, 3 * T, B, C);
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    return leader;
  }

  private static Server quiescentFollower() {
    return quiescentFollower(options());
  }

  private static Server quiescentFollower(CoreOptions options) {
    Server follower = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
    follower.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    follower.flush();
    follower.completeWrites();
    follower.receive(heartbeat(true));
    assertThat(report(follower).silent()).as("before it has applied the entry").isFalse();
    follower.step(new Input.Applied(1));
    follower.now += HEARTBEAT;
    follower.settle();
    follower.receive(heartbeat(true));
    assertThat(report(follower).silent()).isTrue();
    assertThat(follower.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    return follower;
  }

  private static AppendEntries heartbeat(boolean quiescence) {
    return new AppendEntries(
        LogId.FIRST, B, A, 1, 1, new EntryId(1, 1), List.of(), 1, 0, quiescence);
  }

  private static FollowerReport report(Server follower) {
    return sent(follower.flush()).stream()
        .filter(AppendEntriesResponse.class::isInstance)
        .map(message -> ((AppendEntriesResponse) message).report())
        .reduce((first, last) -> last)
        .orElseThrow();
  }

  @Test
  @DisplayName(
      "G5: a leader becomes quiescent when all members have everything, and stays the leader")
  void becomesQuiescent() {
    Server leader = quiescentLeader();
    assertThat(exchange(leader, 100 * T)).isZero();
    assertThat(leader.core.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("G5: a member that restarts must agree to the quiescence again, whenever it does so")
  void restartsAfterAgreeing() {
    assertMustAgreeAgainAfter(leader -> {
      leader.step(new Input.MembersLost(List.of(C)));
      leader.step(new Input.MembersLost(List.of()));
    });
  }

  @Test
  @DisplayName("G5: a member that calls its leader must agree to the quiescence again")
  void callsAfterAgreeing() {
    assertMustAgreeAgainAfter(leader -> leader.receive(new WakeUp(LogId.FIRST, C, A, 1, 0)));
    assertMustAgreeAgainAfter(leader -> leader.receive(new BacklogRequest(LogId.FIRST, C, A, 1)));
    assertMustAgreeAgainAfter(
        leader -> leader.receive(new PreVoteResponse(LogId.FIRST, C, A, 1, false, 0, 0)));
  }

  /** Tries the event at each moment on the way to quiescence. After it, c does not answer. */
  private static void assertMustAgreeAgainAfter(Consumer<Server> event) {
    for (long before = HEARTBEAT; before < T; before += HEARTBEAT / 2) {
      Server leader = leader();
      exchange(leader, before, B, C);
      event.accept(leader);

      exchange(leader, T / 2, B);
      assertThat(exchange(leader, T / 2, B)).as("heartbeats, %d ns", before).isPositive();
    }
  }

  @Test
  @DisplayName("a quiescent follower whose disk is full calls its leader, and expects a heartbeat")
  void fullFollower() {
    Server follower = quiescentFollower();
    follower.step(new Input.DiskFull(true));

    assertThat(sent(follower.flush())).extracting(Message::to).containsExactly(B);
    assertThat(follower.core.nextDeadline()).isLessThan(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a quiescent learner whose disk is full keeps its leader, also if its call is lost")
  void fullLearner() {
    Server learner = new Server(
        options(),
        RecoveredLog.bootstrap(
            new ClusterConfiguration(List.of(B, C), List.of(), List.of(A), List.of())));
    learner.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    learner.settle();
    learner.step(new Input.Applied(1));
    learner.receive(heartbeat(true));
    learner.settle();

    learner.step(new Input.DiskFull(true));
    assertThat(sent(learner.flush())).extracting(Message::to).containsExactly(B);
    learner.pass(5 * T);
    assertThat(learner.core.status().leader()).isEqualTo(B);
  }

  @Test
  @DisplayName("a server that sees its own removal waits for the commit, whatever its leader says")
  void beingRemoved() {
    Server follower = quiescentFollower();
    follower.receiveAppend(
        B,
        1,
        new EntryId(1, 1),
        1,
        new LogEntry(2, 1, EntryKind.CONFIGURATION, voters(B, C).toBytes()));
    follower.settle();

    follower.step(new Input.ForgetLeader(B));
    assertThat(follower.core.status().leader()).isEqualTo(B);
    assertThat(follower.core.nextDeadline()).isGreaterThanOrEqualTo(follower.now + T);
  }

  @Test
  @DisplayName("a quiescent follower repeats the question for a read")
  void repeatsRead() {
    Server follower = quiescentFollower();
    follower.step(new Input.Reads(List.of(new Server.Read("r"))));
    long request = ((ReadIndex) sent(follower.flush()).get(0)).request();
    assertThat(follower.core.nextDeadline()).isEqualTo(follower.now + 2 * HEARTBEAT);

    follower.pass(2 * HEARTBEAT);
    assertThat(sent(follower.flush()))
        .containsExactly(new ReadIndex(LogId.FIRST, A, B, 1, request, 0));
  }

  @Test
  @DisplayName(
      "reads that wait at the state machine wake a quiescent leader only if they wait long")
  void readsWait() {
    Server leader = quiescentLeader();
    leader.step(new Input.ReadsQueued(true));
    assertThat(exchange(leader, T)).isZero();
    leader.step(new Input.ReadsQueued(false));
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);

    leader.step(new Input.ReadsQueued(true));
    leader.now = leader.core.nextDeadline();
    leader.step(new Input.TimePassed());
    assertThat(sent(leader.flush())).anyMatch(TimeoutNow.class::isInstance);
  }

  @Test
  @DisplayName(
      "a group whose leader is chosen from outside becomes quiescent, and then stays as it is")
  void chosenFromOutside() {
    CoreOptions options = options().with(changed -> changed.electionTimers = false);
    Server leader = leader(options);
    exchange(leader, 3 * T, B, C);
    assertThat(exchange(leader, 100 * T)).isZero();

    Server follower = quiescentFollower(options);
    follower.step(new Input.MembersLost(List.of(B)));
    assertThat(sent(follower.flush())).isEmpty();
    assertThat(follower.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("G5: a leader goes on while a member does not answer, unless its server is down")
  void waitsForMembers() {
    Server leader = leader();
    exchange(leader, 5 * T, B);
    assertThat(leader.core.nextDeadline()).isLessThan(Long.MAX_VALUE);

    leader.step(new Input.MembersLost(List.of(C)));
    exchange(leader, 3 * T, B);
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("G5: a leader goes on while a member answers its heartbeats, but lacks an entry")
  void waitsForMissingEntry() {
    Server leader = leader();
    exchange(leader, 5 * T, message -> {
      answer(leader, message, B);
      if (message instanceof AppendEntries append && append.lastIndex() == 0) {
        answer(leader, message, C);
      }
    });
    assertThat(leader.core.nextDeadline()).isLessThan(Long.MAX_VALUE);

    exchange(leader, 3 * T, B, C);
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("G5: a member whose server returns wakes its leader")
  void memberReturns() {
    Server leader = leader();
    leader.step(new Input.MembersLost(List.of(C)));
    exchange(leader, 3 * T, B);
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);

    leader.step(new Input.MembersLost(List.of()));
    assertThat(leader.core.nextDeadline()).isLessThanOrEqualTo(leader.now);
  }

  @Test
  @DisplayName(
      "a quiescent leader that no longer hears the servers of a majority checks its quorum")
  void losesMajority() {
    Server leader = quiescentLeader();
    leader.step(new Input.MembersLost(List.of(B, C)));
    exchange(leader, 3 * T);
    assertThat(leader.core.status().role()).isNotEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("a proposal, a read and a message of another member wake a quiescent leader")
  void wakes() {
    Server proposes = quiescentLeader();
    proposes.propose("x");
    assertThat(sent(proposes.flush()))
        .allMatch(message -> message instanceof AppendEntries append && !append.silence())
        .hasSize(2);

    Server asked = quiescentLeader();
    asked.receive(new PreVote(LogId.FIRST, C, A, 2, new EntryId(5, 1)));
    assertThat(asked.core.nextDeadline()).isLessThanOrEqualTo(asked.now);
  }

  @Test
  @DisplayName("a quiescent leader transfers its leadership to a voter whose server is not lost")
  void transfers() {
    Server leader = quiescentLeader();
    leader.now += 50 * T;
    leader.step(new Input.MembersLost(List.of(B)));
    leader.step(new Input.Transfer(new ToAnyVoter()));
    assertThat(sent(leader.flush()))
        .filteredOn(TimeoutNow.class::isInstance)
        .singleElement()
        .satisfies(message -> assertThat(message.to()).isEqualTo(C));
  }

  @Test
  @DisplayName("a leader goes on while the disk of a member is full, and so learns of its new room")
  void fullDisk() {
    Server leader = leader();
    exchange(leader, T, B, C);
    for (int i = 0; i < 50; i++) {
      reportFullDisk(leader);
      exchange(leader, HEARTBEAT, B);
    }
    assertThat(leader.core.nextDeadline()).isLessThan(Long.MAX_VALUE);

    exchange(leader, 5 * T, B, C);
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a lost member whose disk was full prevents neither quiescence nor the next command")
  void lostWithFullDisk() {
    Server leader = leader();
    exchange(leader, T, B, C);
    reportFullDisk(leader);
    leader.step(new Input.MembersLost(List.of(C)));
    exchange(leader, 5 * T, B);
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);

    leader.propose("x");
    assertThat(only(Effect.ProposalsAppended.class, leader.flush())).hasSize(1);
  }

  /** Lets c agree to quiescence, although its disk is full. */
  private static void reportFullDisk(Server leader) {
    FollowerReport full = new ReportBuilder()
        .lastApplied(1)
        .electionTimeoutNanos(T)
        .quiescent(true)
        .diskFull(true)
        .build();
    leader.receive(new AppendEntriesResponse(LogId.FIRST, C, A, 1, 2, 0, new Accepted(1), 0, full));
  }

  @Test
  @DisplayName("G2: a quiescent leader answers a read only after a quorum has confirmed it")
  void readAfterQuiescence() {
    Server leader = quiescentLeader();
    leader.read("r");
    List<Effect> effects = leader.flush();
    assertThat(only(Effect.ReadsReady.class, effects)).isEmpty();
    assertThat(sent(effects)).hasSize(2);

    sent(effects).forEach(message -> answer(leader, message, B));
    assertThat(only(Effect.ReadsReady.class, leader.flush())).hasSize(1);
  }

  @Test
  @DisplayName(
      "a follower refuses quiescence if it lacks entries, or does not know the commit index")
  void staysAwake() {
    Server follower = new Server(options(), RecoveredLog.bootstrap(voters(A, B, C)));
    follower.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1), entry(2, 1));
    follower.flush();
    follower.completeWrites();
    follower.receive(heartbeat(true));

    assertThat(report(follower).silent()).isFalse();
    assertThat(follower.core.nextDeadline()).isLessThan(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("the next unmarked message starts the timer of a quiescent follower again")
  void leaderSpeaks() {
    Server follower = quiescentFollower();
    follower.receive(heartbeat(false));
    assertThat(follower.core.nextDeadline()).isLessThan(Long.MAX_VALUE);
  }

  @Test
  @DisplayName(
      "a quiescent follower starts an election soon after it has lost the server of its leader")
  void leaderIsLost() {
    Server follower = quiescentFollower();
    follower.now += 50 * T;
    follower.step(new Input.MembersLost(List.of(C)));
    assertThat(follower.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);

    follower.step(new Input.MembersLost(List.of(B, C)));
    assertThat(follower.core.nextDeadline()).isLessThan(follower.now + T);
    follower.now += T;
    follower.step(new Input.TimePassed());
    assertThat(sent(follower.flush())).anyMatch(PreVote.class::isInstance);
  }

  @Test
  @DisplayName("a quiescent follower that learns of a later term starts its election timer")
  void laterTerm() {
    Server follower = quiescentFollower();
    follower.now += 2 * T;
    follower.receive(new RequestVote(LogId.FIRST, C, A, 2, EntryId.NONE, false));
    assertThat(follower.core.status().term()).isEqualTo(2);
    assertThat(follower.core.nextDeadline()).isLessThanOrEqualTo(follower.now + 2 * T);
  }

  @Test
  @DisplayName("P22: a quiescent follower with a promise restarts its timer, but keeps the promise")
  void promised() {
    CoreOptions lease = options().with(options -> options.leaseShare = 0.8);
    Server follower = new Server(lease, RecoveredLog.bootstrap(voters(A, B, C)));
    follower.now = 3 * T;
    follower.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    follower.settle();
    follower.step(new Input.Applied(1));
    follower.now += HEARTBEAT;
    follower.settle();
    follower.receive(heartbeat(true));
    follower.flush();
    assertThat(follower.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);

    follower.step(new Input.ForgetLeader(B));
    assertThat(follower.core.nextDeadline())
        .isLessThan(Long.MAX_VALUE)
        .isGreaterThanOrEqualTo(follower.now + T);
  }

  @Test
  @DisplayName("a leader does not become quiescent before its own disk has the log")
  void ownDisk() {
    Server leader = quiescentLeader();
    leader.propose("x");
    leader.flush();
    leader.receiveAccepted(B, 2);
    leader.receiveAccepted(C, 2);
    leader.flush();
    leader.step(new Input.Applied(2));

    assertAsksForNoQuiescence(leader);
  }

  @Test
  @DisplayName(
      "a leader does not ask for quiescence during a transfer, with or without a waiting change")
  void duringTransfer() {
    Server leader = quiescentLeader();
    leader.step(new Input.Transfer(new ToAnyVoter()));
    assertAsksForNoQuiescence(leader);

    leader.step(new Input.Change(new Change(MembershipChange.NONE.remove(C))));
    assertAsksForNoQuiescence(leader);
  }

  private static void assertAsksForNoQuiescence(Server leader) {
    for (int i = 0; i < 4; i++) {
      leader.receiveAccepted(B, leader.core.status().last().index());
      leader.pass(HEARTBEAT);
      assertThat(sent(leader.flush()))
          .filteredOn(AppendEntries.class::isInstance)
          .isNotEmpty()
          .noneMatch(message -> ((AppendEntries) message).silence());
    }
  }

  @Test
  @DisplayName("a quiescent leader wakes up when its disk becomes full")
  void ownDiskFull() {
    Server leader = quiescentLeader();
    leader.step(new Input.DiskFull(true));

    assertThat(leader.core.nextDeadline()).isLessThan(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a follower whose settings forbid quiescence keeps its election timer")
  void forbidden() {
    Server follower = new Server();
    follower.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    follower.settle();
    follower.receive(heartbeat(true));

    assertThat(report(follower).silent()).isFalse();
    assertThat(follower.core.nextDeadline()).isLessThan(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a quiescent leader ignores the passing of time")
  void timePasses() {
    Server leader = quiescentLeader();
    leader.pass(10 * T);

    assertThat(leader.flush()).noneMatch(Effect.Send.class::isInstance);
    assertThat(leader.core.role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName(
      "a leader keeps its heartbeats for a follower that does not answer, or does not agree")
  void needsAgreement() {
    Server unanswered = leader();
    exchange(unanswered, HEARTBEAT, B, C);
    exchange(unanswered, T, B);
    assertThat(unanswered.core.nextDeadline()).isLessThan(Long.MAX_VALUE);

    // The driver reports c as lost, but c answers.
    unanswered.step(new Input.MembersLost(List.of(C)));
    for (int i = 0; i < 10; i++) {
      unanswered.receiveAccepted(C, 1);
      exchange(unanswered, HEARTBEAT, B);
    }
    assertThat(unanswered.core.nextDeadline()).isLessThan(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a leader does not ask for quiescence while a change waits")
  void duringChange() {
    Server leader = quiescentLeader();
    leader.step(new Input.Change(new Change(MembershipChange.NONE.version(2))));

    assertAsksForNoQuiescence(leader);
  }

  @Test
  @DisplayName("a follower does not agree with a longer log, an unfinished write or a lost leader")
  void disagrees() {
    Server longer = quiescentFollower();
    longer.receiveAppend(B, 1, new EntryId(1, 1), 1, entry(2, 1));
    longer.receive(heartbeat(true));
    assertThat(report(longer).silent()).isFalse();

    longer.settle();
    longer.receive(
        new AppendEntries(LogId.FIRST, B, A, 1, 1, new EntryId(2, 1), List.of(), 1, 0, true));
    assertThat(report(longer).silent())
        .as("with an entry that is not committed")
        .isFalse();

    Server writing = quiescentFollower();
    writing.receive(new AppendEntries(
        LogId.FIRST, B, A, 1, 1, new EntryId(1, 1), List.of(entry(2, 1)), 2, 0, true));
    assertThat(writing.core.nextDeadline()).isLessThan(Long.MAX_VALUE);

    Server doubting = quiescentFollower();
    doubting.step(new Input.MembersLost(List.of(B)));
    doubting.receive(heartbeat(true));
    assertThat(report(doubting).silent()).isFalse();
  }

  @Test
  @DisplayName("a follower that is not quiescent keeps its leader whoever is reported as lost")
  void awake() {
    for (CoreOptions options : List.of(options(), Server.options())) {
      Server follower = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
      follower.step(new Input.MembersLost(List.of(C)));
      follower.receiveAppend(B, 1, EntryId.NONE, 0);
      follower.step(new Input.MembersLost(List.of(B)));
      follower.step(new Input.ForgetLeader(C));

      assertThat(follower.core.status().leader()).isEqualTo(B);
    }
  }

  private static List<Message> askForPreVote(Server follower, NodeId candidate) {
    follower.receive(new PreVote(LogId.FIRST, candidate, A, 2, new EntryId(1, 1)));
    return sent(follower.flush());
  }

  private static PreVoteResponse preVote(NodeId candidate, boolean granted) {
    return new PreVoteResponse(LogId.FIRST, A, candidate, granted ? 2 : 1, granted, 0, 0);
  }

  private static Call callOfB(long term) {
    return new Call(LogId.FIRST, A, B, term);
  }

  @Test
  @DisplayName("a quiescent follower wakes its leader for a pre-vote, and refuses when it hears it")
  void protectsLeader() {
    Server follower = quiescentFollower();
    follower.now += 50 * T;
    assertThat(askForPreVote(follower, C)).containsExactly(callOfB(1));

    follower.receive(heartbeat(false));
    follower.flush();
    assertThat(askForPreVote(follower, C)).containsExactly(preVote(C, false));
    follower.now += T;
    assertThat(askForPreVote(follower, C)).containsExactly(preVote(C, true));
  }

  @Test
  @DisplayName(
      "a quiescent follower protects a leader that does not answer for one election timeout")
  void leaderDoesNotAnswer() {
    Server follower = quiescentFollower();
    follower.now += 50 * T;
    askForPreVote(follower, C);
    assertThat(follower.core.nextDeadline()).isLessThan(follower.now + 2 * T);
    follower.now += T - 1;
    assertThat(askForPreVote(follower, C)).containsExactly(callOfB(1));
    follower.now++;
    assertThat(askForPreVote(follower, C)).containsExactly(preVote(C, true));
  }

  @Test
  @DisplayName("a lagging candidate makes a quiescent follower campaign only after that timeout")
  void laggingCandidate() {
    Server follower = quiescentFollower();
    PreVote lagging = new PreVote(LogId.FIRST, C, A, 2, EntryId.NONE);
    for (long pause : List.of(50 * T, T - 1)) {
      follower.now += pause;
      follower.receive(lagging);
      assertThat(sent(follower.flush())).containsExactly(callOfB(1));
      assertThat(follower.core.nextDeadline()).isGreaterThan(follower.now + 1);
    }
    follower.now++;
    follower.receive(lagging);
    assertThat(follower.core.nextDeadline()).isLessThanOrEqualTo(follower.now);
  }

  @Test
  @DisplayName("a quiescent follower does not protect a leader that is lost or has stepped down")
  void nobodyToProtect() {
    Server follower = quiescentFollower();
    follower.now += 50 * T;
    askForPreVote(follower, C);
    follower.step(new Input.MembersLost(List.of(B)));
    assertThat(sent(follower.flush())).as("the deferred answer").containsExactly(preVote(C, true));
    assertThat(askForPreVote(follower, C)).containsExactly(preVote(C, true));

    assertThat(askForPreVote(quiescentFollower(), B)).containsExactly(preVote(B, true));
  }

  /** Returns a quiescent follower of b that has voted for c in term 2. */
  private static Server followerOfLaterTerm() {
    Server follower = quiescentFollower();
    follower.receive(new RequestVote(LogId.FIRST, C, A, 2, new EntryId(1, 1), true));
    assertThat(Server.sentAfterWrite(follower.settle())).contains(callOfB(2));
    return follower;
  }

  private static AppendEntries heartbeatOfC() {
    return new AppendEntries(LogId.FIRST, C, A, 2, 1, new EntryId(1, 1), List.of(), 1, 0, true);
  }

  @Test
  @DisplayName("a follower in a later term stays awake until its former leader knows of that term")
  void tellsFormerLeader() {
    Server follower = followerOfLaterTerm();
    follower.receive(new ReadIndexResponse(LogId.FIRST, B, A, 1, 0, 1));
    follower.receive(heartbeatOfC());
    assertThat(sent(follower.flush())).contains(callOfB(2));
    assertThat(follower.core.nextDeadline()).isLessThan(Long.MAX_VALUE);

    follower.receive(new ReadIndexResponse(LogId.FIRST, B, A, 2, 0, -1));
    follower.receive(heartbeatOfC());
    assertThat(report(follower).silent()).isTrue();
  }

  @Test
  @DisplayName("a follower does not wait for a former leader that is lost or no member")
  void formerLeaderIsGone() {
    Server follower = followerOfLaterTerm();
    follower.step(new Input.MembersLost(List.of(B)));
    follower.receive(heartbeatOfC());
    assertThat(report(follower).silent()).isTrue();

    Server other = new Server(options(), RecoveredLog.bootstrap(voters(A, C)));
    other.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    other.receiveAppend(C, 2, new EntryId(1, 1), 1);
    other.settle();
    other.step(new Input.Applied(1));
    other.receive(heartbeatOfC());
    assertThat(report(other).silent()).isTrue();
  }

  @Test
  @DisplayName("a quiescent leader steps down when a follower calls it from a later term")
  void calledFromLaterTerm() {
    Server leader = quiescentLeader();
    leader.receive(new Call(LogId.FIRST, C, A, 2));
    assertThat(leader.core.role()).isEqualTo(RaftRole.FOLLOWER);
  }

  @Test
  @DisplayName("a question for a read index wakes a quiescent leader")
  void askedForReadIndex() {
    Server leader = quiescentLeader();
    leader.receive(new ReadIndex(LogId.FIRST, C, A, 1, 7, 8));
    assertThat(leader.core.nextDeadline()).isLessThanOrEqualTo(leader.now);
  }

  @Test
  @DisplayName("a quiescent leader wakes up when another server has taken it for lost")
  void forgotten() {
    Server leader = quiescentLeader();
    leader.step(new Input.ForgetLeader(B));
    assertThat(leader.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    leader.step(new Input.ForgetLeader(A));
    assertThat(leader.core.nextDeadline()).isLessThanOrEqualTo(leader.now);
  }

  @Test
  @DisplayName("a follower without election timers forgets a leader whose server is lost")
  void lostWithoutTimers() {
    CoreOptions options = options().with(changed -> changed.electionTimers = false);
    Server follower = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
    follower.receiveAppend(B, 1, EntryId.NONE, 0);
    follower.step(new Input.MembersLost(List.of(B)));
    assertThat(follower.core.status().leader()).isNull();
  }

  @Test
  @DisplayName("the silence of a lost member does not include the time without commands")
  void silenceOfLostMember() {
    Server leader = quiescentLeader();
    leader.now += 15 * T;
    long lostAt = leader.now;
    leader.step(new Input.MembersLost(List.of(C)));
    leader.now += 5 * T;
    leader.step(new Input.MembersLost(List.of(B, C)));
    assertThat(leader.core.status().progress())
        .map(follower -> follower.heardAt())
        .containsExactly(leader.now - T, lostAt - T);
  }

  @Test
  @DisplayName("the last server of a group does not wait an election timeout for a successor")
  void lastToClose() {
    Server leader = quiescentLeader();
    leader.step(new Input.Transfer(new ToAnyVoter()));
    leader.step(new Input.MembersLost(List.of(B, C)));
    assertThat(Server.only(Effect.TransferEnded.class, leader.flush())).isEmpty();
    leader.pass(HEARTBEAT);
    assertThat(Server.only(Effect.TransferEnded.class, leader.flush())).hasSize(1);
  }

  @Test
  @DisplayName("an operator's transfer keeps its target and its time, whoever seems lost")
  void plannedToLostMember() {
    Server leader = quiescentLeader();
    leader.step(new Input.Transfer(new TransferRequest() {
      @Override
      public NodeId target() {
        return B;
      }

      @Override
      public boolean isPlanned() {
        return true;
      }
    }));
    exchange(leader, 3 * HEARTBEAT, B, C);
    leader.step(new Input.MembersLost(List.of(B, C)));
    leader.pass(HEARTBEAT);
    List<Effect> effects = leader.flush();
    assertThat(Server.only(Effect.TransferEnded.class, effects)).isEmpty();
    assertThat(Server.sent(effects)).contains(new TimeoutNow(LogId.FIRST, A, B, 1));
  }

  @Test
  @DisplayName("a closing leader chooses another successor if the first one has closed")
  void successorHasClosed() {
    Server leader = quiescentLeader();
    leader.step(new Input.Transfer(new ToAnyVoter()));
    assertThat(Server.sent(leader.flush())).contains(new TimeoutNow(LogId.FIRST, A, B, 1));
    leader.step(new Input.MembersLost(List.of(B)));
    leader.pass(HEARTBEAT);
    assertThat(Server.sent(leader.flush())).contains(new TimeoutNow(LogId.FIRST, A, C, 1));
  }
}
