// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.ReadRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A core under test: server {@code a} of {@code a, b, c}, with short methods to drive it. */
final class Server {
  static final NodeId A = NodeId.of("a");
  static final NodeId B = NodeId.of("b");
  static final NodeId C = NodeId.of("c");

  /** Election timeout. The heartbeat interval is a tenth of it. */
  static final long T = 1_000;

  /** A proposal that tests recognise by its command. */
  record Command(String text) implements Proposal {
    @Override
    public Bytes command() {
      return Bytes.utf8(text);
    }
  }

  /** A read that tests recognise by its name. */
  record Read(String name) implements ReadRequest {}

  record Change(MembershipChange change) implements ChangeRequest {}

  /** A command that a follower has sent. */
  record Forwarded(Bytes command, NodeId sender) implements Proposal {}

  final RaftCore core;
  long now;
  private long lastPersist;

  Server(CoreOptions options, RecoveredLog recovered) {
    this(options, InitialState.of(recovered));
  }

  Server(CoreOptions options, InitialState start) {
    core = new RaftCore(GroupId.FIRST, A, options, start, new SplittableRandom(7), 0);
  }

  Server() {
    this(options(), RecoveredLog.bootstrap(voters(A, B, C)));
  }

  static CoreOptions options() {
    return options(1 << 20, 1 << 20);
  }

  static CoreOptions options(long maxApplyBytes, long cacheBytes) {
    return CoreOptions.defaults(T, T / 10).with(options -> {
      options.preVote = false;
      options.checkQuorum = false;
      options.stickiness = false;
      options.maxInflightAppends = 8;
      options.maxInflightBytes = 1 << 20;
      options.maxBatchEntries = 16;
      options.maxApplyBytes = maxApplyBytes;
      options.cacheBytes = cacheBytes;
      options.maxWriteStall = Long.MAX_VALUE / 4;
      options.maxApplyStall = Long.MAX_VALUE / 4;
    });
  }

  static ClusterConfiguration voters(NodeId... nodes) {
    return ClusterConfiguration.ofVoters(List.of(nodes));
  }

  /** Returns the log of a server that restarts with one entry of each of these terms. */
  static RecoveredLog storedLog(HardState hardState, long... terms) {
    List<EntryId> starts = new ArrayList<>();
    for (int i = 0; i < terms.length; i++) {
      if (i == 0 || terms[i] != terms[i - 1]) {
        starts.add(new EntryId(i + 1, terms[i]));
      }
    }
    return new RecoveredLog(
        hardState, SnapshotMetadata.bootstrap(voters(A, B, C)), terms.length, starts, List.of());
  }

  static LogEntry entry(long index, long term) {
    return entry(index, term, index + "/" + term);
  }

  static LogEntry entry(long index, long term, String text) {
    return new LogEntry(index, term, EntryKind.COMMAND, Bytes.utf8(text));
  }

  void step(Input input) {
    core.step(now, input);
  }

  void receive(Message message) {
    step(new Input.Received(message));
  }

  List<Effect> flush() {
    List<Effect> effects = core.flush(now);
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist) {
        lastPersist = persist.sequence();
      }
    }
    return effects;
  }

  /** Reports that the disk has completed all writes. */
  void completeWrites() {
    step(new Input.Persisted(lastPersist));
  }

  /** Flushes, completes the writes and flushes again. Returns the effects of both flushes. */
  List<Effect> settle() {
    List<Effect> effects = new ArrayList<>(flush());
    completeWrites();
    effects.addAll(flush());
    return effects;
  }

  /** Lets time pass, and tells the core. */
  void pass(long nanos) {
    now += nanos;
    step(new Input.TimePassed());
  }

  /** Takes a snapshot at this index, and removes the log up to it. */
  void compact(long index) {
    step(new Input.SnapshotCreated(Objects.requireNonNull(core.snapshotAt(index))));
    step(new Input.Compact(index));
  }

  /** Receives the answer of a follower that has stored all entries up to this index. */
  void receiveReport(NodeId follower, long matchIndex, FollowerReport report) {
    long session = follower.equals(B) ? 1 : 2;
    receive(new AppendEntriesResponse(
        LogId.FIRST,
        follower,
        A,
        core.status().term(),
        session,
        0,
        new Accepted(matchIndex),
        0,
        report));
  }

  /** Lets b and c agree on another state than that of this leader. */
  void outvote() {
    step(new Input.Digested(new StateDigest(1, 8)));
    StateDigest other = new StateDigest(1, 7);
    FollowerReport report =
        new FollowerReport(0, 0, false, false, 0, 0, false, false, false, 0, other);
    receiveReport(B, core.lastIndex(), report);
    receiveReport(C, core.lastIndex(), report);
  }

  void propose(String... texts) {
    List<Proposal> proposals = new ArrayList<>();
    for (String text : texts) {
      proposals.add(new Command(text));
    }
    step(new Input.Proposals(proposals));
  }

  void read(String... names) {
    List<ReadRequest> reads = new ArrayList<>();
    for (String name : names) {
      reads.add(new Read(name));
    }
    step(new Input.Reads(reads));
  }

  /** Makes this server the leader of the next term, with the vote of b and a durable no-op. */
  Server becomeLeader() {
    step(new Input.ElectionTimeout());
    flush();
    completeWrites();
    if (core.status().role() != RaftRole.LEADER) {
      receive(new RequestVoteResponse(LogId.FIRST, B, A, core.status().term(), true, 0));
    }
    flush();
    completeWrites();
    flush();
    return this;
  }

  /** Receives the answer of a follower that has stored and applied all entries up to this index. */
  void receiveAccepted(NodeId follower, long matchIndex) {
    receiveAccepted(follower, matchIndex, 0);
  }

  void receiveAccepted(NodeId follower, long matchIndex, long round) {
    long session = follower.equals(B) ? 1 : 2;
    receive(new AppendEntriesResponse(
        LogId.FIRST,
        follower,
        A,
        core.status().term(),
        session,
        round,
        new Accepted(matchIndex),
        0,
        new FollowerReport(matchIndex, 0, false, 0, 0)));
  }

  /** Receives a follower's answer to an append of this replication session. */
  void receiveAnswer(NodeId follower, long session, Result result) {
    long term = core.status().term();
    receive(new AppendEntriesResponse(
        LogId.FIRST, follower, A, term, session, 0, result, 0, FollowerReport.NONE));
  }

  void receiveAppend(NodeId leader, long term, EntryId previous, long commit, LogEntry... entries) {
    receive(
        new AppendEntries(LogId.FIRST, leader, A, term, 1, previous, List.of(entries), commit, 0));
  }

  void receiveVoteRequest(NodeId candidate, long term, EntryId last) {
    receive(new RequestVote(LogId.FIRST, candidate, A, term, last, false));
  }

  /** Returns the effects of this type. */
  static <E extends Effect> List<E> only(Class<E> kind, List<Effect> effects) {
    return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Returns the messages that the server sends at once. */
  static List<Message> sent(List<Effect> effects) {
    return only(Effect.Send.class, effects).stream()
        .flatMap(send -> send.messages().stream())
        .toList();
  }

  /** Returns the messages that the server sends after its next write. */
  static List<Message> sentAfterWrite(List<Effect> effects) {
    return only(Effect.Persist.class, effects).stream()
        .flatMap(persist -> persist.thenSend().stream())
        .toList();
  }

  /** Returns the entries that the state machine receives. */
  static List<LogEntry> entriesToApply(List<Effect> effects) {
    return only(Effect.Apply.class, effects).stream()
        .flatMap(apply -> apply.entries().stream())
        .toList();
  }

  @Nullable
  String stopReason() {
    return core.status().stopReason();
  }
}
