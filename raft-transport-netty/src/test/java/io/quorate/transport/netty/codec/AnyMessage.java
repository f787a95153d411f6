// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.BacklogResponse;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.CheckMessage.DigestVerdict;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.Ruling;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.message.types.ServerMessage.GroupDataRequest;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Announcement;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import io.quorate.model.internal.CommandOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * Generates valid messages of every type that is sent.
 *
 * @param logs logs of the messages
 * @param counts indexes, terms and other numbers, all at least 1
 */
record AnyMessage(NodeId from, NodeId to, Arbitrary<LogId> logs, Arbitrary<Long> counts) {

  Arbitrary<Message> messages() {
    return Combinators.combine(logs, counts, ids(), flags()).flatAs(this::messages);
  }

  private Arbitrary<Message> messages(LogId log, long term, EntryId id, boolean flag) {
    return Arbitraries.oneOf(
        Arbitraries.of(
            new PreVote(log, from, to, term, id),
            new RequestVote(log, from, to, term, id, flag),
            new TimeoutNow(log, from, to, term)),
        Combinators.combine(counts, diskIds(), contents())
            .flatAs((count, any, content) -> others(log, term, flag, count, any, content)),
        Combinators.combine(diskIds(), numbers())
            .as((diskId, removedAt) ->
                new PreVoteResponse(log, from, to, term, flag, diskId, removedAt)),
        diskIds().map(diskId -> new RequestVoteResponse(log, from, to, term, flag, diskId)),
        appends(log, term, flag ? id : EntryId.NONE),
        Combinators.combine(numbers(), numbers(), results(), diskIds(), reports())
            .as((session, round, result, diskId, report) -> new AppendEntriesResponse(
                log, from, to, term, session, round, result, diskId, report)),
        snapshotMessages(log, term, id, flag),
        Combinators.combine(diskIds(), configurations())
            .as((diskId, configuration) ->
                new SeedReport(log, from, to, diskId, configuration, flag)),
        Arbitraries.of(
            new CopyEntries(log, from, to, term, id),
            new CopiedEntries(log, from, to, term, id, List.of())),
        Combinators.combine(
                numbers(),
                Arbitraries.of(EntryKind.SESSION_COMMAND, EntryKind.OPEN_SESSION),
                contents().list().ofMinSize(1).ofMaxSize(3))
            .as((request, kind, commands) ->
                new Propose(log, from, to, term, request, flag, kind, commands)),
        Combinators.combine(numbers(), Arbitraries.of(ProposeResponse.Result.values()))
            .as((request, result) -> new ProposeResponse(log, from, to, term, request, result)),
        Combinators.combine(diskIds(), operations())
            .as((request, operation) ->
                new AdminRequest(log, from, to, term, request, flag, operation)),
        Combinators.combine(diskIds(), outcomes())
            .as((request, outcome) -> new AdminResponse(log, from, to, term, request, outcome)),
        Combinators.combine(numbers(), numbersOrNone())
            .as((request, index) -> new ReadIndexResponse(log, from, to, term, request, index)),
        Combinators.combine(
                diskIds(),
                numbers().list().ofMaxSize(3),
                numbers(),
                numbers(),
                numbers(),
                numbers())
            .as((life, changed, last, heard, request, clock) -> new ServerHeartbeat(
                from,
                to,
                life,
                changed.stream()
                    .map(group -> new ServerHeartbeat.Change(new GroupId(group), group % 3 == 0))
                    .toList(),
                last,
                heard,
                request,
                clock,
                flag)));
  }

  private Arbitrary<Message> others(
      LogId log, long term, boolean flag, long count, long any, Bytes content) {
    StateDigest digest = new StateDigest(count, any);
    Ruling ruling = new Ruling(digest, flag ? Ruling.Blame.OUTVOTED : Ruling.Blame.NONE);
    Wait.Signal signal =
        List.of(Wait.Signal.values()).get(Math.floorMod(any, Wait.Signal.values().length));
    GroupId group = new GroupId(count);
    return Arbitraries.of(
        new PreVoteResponse(log, from, to, term, flag, any, 0, count),
        new ReadIndex(log, from, to, term, count, any),
        new Call(log, from, to, term),
        new WakeUp(log, from, to, term, any),
        new Removed(log, from, to, term, any, count),
        new Replaced(log, from, to, term),
        new Overloaded(log, from, to, term, content.toUtf8()),
        new DigestReport(log, from, to, term, ruling, digest, flag),
        new DigestVerdict(log, from, to, term, ruling, count, flag, any < 0),
        new BacklogRequest(log, from, to, term),
        new BacklogResponse(log, from, to, term, new BacklogResponse.Backlogs(any, count)),
        new CommitDelay(log, from, to, term, count),
        new Wait(log, from, to, term, signal, any, count),
        new Ping(from, to, any, (int) count),
        new PingResponse(from, to, any, (int) count),
        new StatusRequest(from, to, any, content),
        new StatusResponse(from, to, any, content),
        new GroupDataRequest(from, to, List.of(group)),
        new GroupDataResponse(
            from, to, List.of(new GroupDataResponse.Group(group, GroupDataResponse.State.FORMED))));
  }

  private Arbitrary<AdminRequest.Operation> operations() {
    Arbitrary<NodeId> nodes = Arbitraries.of(from, to, NodeId.of("b"), NodeId.of("c"));
    Arbitrary<MembershipChange> steps = Combinators.combine(
            Arbitraries.of(MembershipChange.Kind.class), nodes)
        .as(MembershipChange.Step::new)
        .list()
        .ofMaxSize(4)
        .map(list -> new MembershipChange(
            list,
            new TreeMap<>(),
            new TreeMap<>(),
            MembershipChange.NONE.procedure(),
            list.size() / 3));
    Arbitrary<AdminRequest.Operation> changes = Combinators.combine(
            steps, nodes, configurations(), flags(), flags(), flags())
        .as((change, node, expected, joint, leave, details) -> {
          MembershipChange more = joint ? change.joint().stayJoint() : change;
          more = leave ? more.leaveJoint() : more;
          more = details ? more.address(node, "host:1").priority(node, 1) : more;
          return new AdminRequest.ChangeMembers(
              joint && details ? more.ifConfigurationIs(expected) : more.withoutCatchingUp());
        });
    Arbitrary<AdminRequest.Operation> announcements = Combinators.combine(
            Arbitraries.of("", "host:1"),
            Arbitraries.of("a", "b"),
            Arbitraries.integers().between(1, 3))
        .as((address, name, version) -> new AdminRequest.Announce(
            new Announcement(address, new TreeMap<>(Map.of(name, address)), version)));
    return Arbitraries.oneOf(
        changes, announcements, nodes.injectNull(0.3).map(AdminRequest.TransferLeadership::new));
  }

  private Arbitrary<AdminResponse.Outcome> outcomes() {
    return Arbitraries.oneOf(
        Arbitraries.strings().map(AdminResponse.UnderWay::new),
        Arbitraries.strings().map(AdminResponse.Declined::new),
        configurations().map(AdminResponse.Changed::new));
  }

  private Arbitrary<Message> snapshotMessages(LogId log, long term, EntryId id, boolean shared) {
    return Arbitraries.oneOf(
        Combinators.combine(numbers(), configurations(), numbers(), checksums(), contents())
            .as((session, configuration, offset, checksum, content) -> {
              SnapshotMetadata snapshot =
                  new SnapshotMetadata(id, configuration, Math.min(id.index(), session));
              long leaderTerm = Math.max(term, id.term());
              long fitting = Math.min(offset, Message.MAX_COUNT - content.size());
              return new SnapshotChunk(
                  new InstallSnapshot(log, from, to, leaderTerm, session, snapshot),
                  fitting + content.size(),
                  checksum,
                  fitting,
                  content,
                  shared);
            }),
        Combinators.combine(numbers(), checksums(), numbersOrNone())
            .as((session, checksum, received) ->
                new SnapshotChunkResponse(log, from, to, term, session, id, checksum, received)),
        Combinators.combine(numbers(), numbers(), diskIds())
            .as((session, matchIndex, diskId) ->
                new InstallSnapshotResponse(log, from, to, term, session, matchIndex, diskId)));
  }

  /** The terms of the entries lie between that of the previous entry and that of the message. */
  private Arbitrary<Message> appends(LogId log, long term, EntryId previous) {
    long leaderTerm = Math.max(term, previous.term());
    Arbitrary<LogEntry> entry = Combinators.combine(counts, payloads())
        .as((entryTerm, payload) -> new LogEntry(1, entryTerm, payload.kind(), payload.bytes()));
    return Combinators.combine(numbers(), entry.list().ofMaxSize(20), numbers(), numbers())
        .as((session, entries, commit, round) -> new AppendEntries(
            log,
            from,
            to,
            leaderTerm,
            session,
            previous,
            consecutive(previous, leaderTerm, entries),
            commit,
            round));
  }

  private static List<LogEntry> consecutive(
      EntryId previous, long leaderTerm, List<LogEntry> entries) {
    List<LogEntry> result = new ArrayList<>();
    long term = previous.term();
    for (LogEntry entry : entries) {
      term = Math.max(term, Math.min(entry.term(), leaderTerm));
      long index = previous.index() + 1 + result.size();
      result.add(new LogEntry(index, term, entry.kind(), entry.payload()));
    }
    return result;
  }

  private record Payload(EntryKind kind, Bytes bytes) {}

  private Arbitrary<Payload> payloads() {
    return Arbitraries.of(EntryKind.class).flatMap(kind -> {
      Arbitrary<Bytes> bytes = switch (kind) {
        case CONFIGURATION -> configurations().map(ClusterConfiguration::toBytes);
        case OUTCOME ->
          Combinators.combine(counts, flags())
              .as((index, failed) -> new CommandOutcome(index, failed, "why").toBytes());
        default -> contents();
      };
      return bytes.map(payload -> new Payload(kind, payload));
    });
  }

  private Arbitrary<ClusterConfiguration> configurations() {
    Arbitrary<List<NodeId>> nodes =
        Arbitraries.of(from, to, NodeId.of("b"), NodeId.of("c")).list().ofMaxSize(4);
    Arbitrary<Member> members = Combinators.combine(
            Arbitraries.of("", "host:1", "[::1]:65535"), diskIds(), flags())
        .as((address, diskId, prior) -> new Member(address, diskId, prior ? 1 : 0));
    return Combinators.combine(nodes, nodes, nodes, flags(), members).as(AnyMessage::configuration);
  }

  private static ClusterConfiguration configuration(
      List<NodeId> voters,
      List<NodeId> outgoing,
      List<NodeId> others,
      boolean autoLeave,
      Member member) {
    if (voters.isEmpty()) {
      return ClusterConfiguration.EMPTY;
    }
    TreeSet<NodeId> learners = new TreeSet<>(others);
    learners.removeAll(voters);
    TreeSet<NodeId> nextLearners = new TreeSet<>(learners);
    nextLearners.retainAll(outgoing);
    learners.removeAll(outgoing);
    TreeMap<NodeId, Member> details = new TreeMap<>();
    details.put(voters.get(0), member);
    return new ClusterConfiguration(
        voters,
        outgoing,
        List.copyOf(learners),
        List.copyOf(nextLearners),
        autoLeave,
        details,
        new ClusterNumber(member.diskId(), member.priority()),
        1 + member.priority());
  }

  private static Arbitrary<Bytes> contents() {
    return Arbitraries.bytes().array(byte[].class).map(Bytes::wrap);
  }

  private static Arbitrary<Integer> checksums() {
    return Arbitraries.integers();
  }

  private static Arbitrary<Long> diskIds() {
    return Arbitraries.oneOf(Arbitraries.just(0L), Arbitraries.longs());
  }

  private Arbitrary<Long> numbersOrNone() {
    return Arbitraries.oneOf(Arbitraries.just(-1L), numbers());
  }

  private Arbitrary<FollowerReport> reports() {
    return Combinators.combine(
            numbers(), numbers(), flags(), flags(), numbers(), numbers(), flags(), flags())
        .as(FollowerReport::new);
  }

  private Arbitrary<Result> results() {
    return Arbitraries.oneOf(
        numbers().map(Accepted::new), Combinators.combine(ids(), ids()).as(Refused::new));
  }

  private Arbitrary<EntryId> ids() {
    return Arbitraries.oneOf(
        Arbitraries.just(EntryId.NONE), Combinators.combine(counts, counts).as(EntryId::new));
  }

  private Arbitrary<Long> numbers() {
    return Arbitraries.oneOf(Arbitraries.just(0L), counts);
  }

  private static Arbitrary<Boolean> flags() {
    return Arbitraries.of(true, false);
  }
}
