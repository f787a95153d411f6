// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminRequest.Announce;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AdminResponse.Changed;
import io.quorate.message.types.AdminResponse.Declined;
import io.quorate.message.types.AdminResponse.UnderWay;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.BacklogResponse;
import io.quorate.message.types.CheckMessage.BacklogResponse.Backlogs;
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
import io.quorate.message.types.ServerHeartbeat.Change;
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
import io.quorate.model.Fork;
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
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Messages for the checks of transports and of their formats. */
public final class SampleMessages {
  private static final EntryId LAST_ENTRY = new EntryId(Message.MAX_COUNT, Message.MAX_COUNT - 1);

  /** Greatest group, apart from the one that stands for the server. */
  static final GroupId LAST_GROUP = new GroupId(Long.MAX_VALUE - 1);

  private static final LogId LAST_LOG = new LogId(LAST_GROUP, new Fork(Long.MIN_VALUE, LAST_ENTRY));
  private static final int CHUNK_BYTES = 1 << 20;

  private SampleMessages() {}

  /**
   * Returns messages of every type, with the least and the greatest value of each field. There is
   * no {@link InstallSnapshot}, because a transport sends its chunks instead.
   */
  public static List<Message> ofEveryType(NodeId from, NodeId to) {
    List<Message> samples = new ArrayList<>();
    samples.addAll(ofVoting(from, to));
    samples.addAll(ofReplication(from, to));
    samples.addAll(ofSnapshots(from, to));
    samples.addAll(ofOtherTypes(from, to));
    samples.addAll(ofChecks(from, to));
    samples.addAll(ofServers(from, to));
    return samples;
  }

  private static List<Message> ofChecks(NodeId from, NodeId to) {
    long max = Message.MAX_COUNT;
    Ruling ruling = new Ruling(new StateDigest(max, -1), Ruling.Blame.RESTARTED);
    List<Message> samples = new ArrayList<>(List.of(
        new DigestReport(LogId.FIRST, from, to, 1, Ruling.NONE, StateDigest.NONE, false),
        new DigestReport(LAST_LOG, from, to, max, ruling, new StateDigest(2, 3), true),
        new DigestVerdict(LogId.FIRST, from, to, 1, Ruling.NONE, 0, true, false),
        new DigestVerdict(LAST_LOG, from, to, max, ruling, max, false, true),
        new BacklogRequest(LAST_LOG, from, to, max),
        new BacklogResponse(LAST_LOG, from, to, max, new Backlogs(max, 0)),
        new CommitDelay(LAST_LOG, from, to, max, max)));
    for (Wait.Signal signal : Wait.Signal.values()) {
      samples.add(
          new Wait(new LogId(LAST_GROUP, Fork.NONE), from, to, max, signal, Long.MIN_VALUE, max));
    }
    return samples;
  }

  private static List<Message> ofServers(NodeId from, NodeId to) {
    return List.of(
        new Ping(from, to, Long.MIN_VALUE, Ping.PROTOCOL),
        new PingResponse(from, to, Long.MAX_VALUE, Ping.PROTOCOL),
        new StatusRequest(from, to, 0, Bytes.EMPTY),
        new StatusResponse(from, to, Long.MAX_VALUE, Bytes.wrap(pattern(1, CHUNK_BYTES))),
        new GroupDataRequest(from, to, List.of(GroupId.FIRST, LAST_GROUP)),
        new GroupDataResponse(
            from,
            to,
            Arrays.stream(GroupDataResponse.State.values())
                .map(state -> new GroupDataResponse.Group(LAST_GROUP, state))
                .toList()));
  }

  private static List<Message> ofVoting(NodeId from, NodeId to) {
    LogId log = LogId.FIRST;
    long max = Message.MAX_COUNT;
    return List.of(
        new PreVote(log, from, to, 1, EntryId.NONE),
        new PreVote(LAST_LOG, from, to, max, LAST_ENTRY),
        new PreVoteResponse(log, from, to, 0, false, 0, 0),
        new PreVoteResponse(LAST_LOG, from, to, max, true, max, max),
        new PreVoteResponse(log, from, to, 1, false, Long.MIN_VALUE, 7),
        new PreVoteResponse(log, from, to, 1, true, 1, 0, max),
        new WakeUp(LAST_LOG, from, to, max, Long.MIN_VALUE),
        new Removed(LAST_LOG, from, to, max, Long.MIN_VALUE, max),
        new Replaced(LAST_LOG, from, to, max),
        new RequestVote(log, from, to, 1, EntryId.NONE, false),
        new RequestVote(LAST_LOG, from, to, max, LAST_ENTRY, true),
        new RequestVoteResponse(log, from, to, 0, false, 0),
        new RequestVoteResponse(LAST_LOG, from, to, max, true, max, max));
  }

  private static List<Message> ofReplication(NodeId from, NodeId to) {
    LogId log = LogId.FIRST;
    long max = Message.MAX_COUNT;
    List<LogEntry> extension =
        List.of(new LogEntry(1, 1, 2, EntryKind.EXTENSION, Bytes.utf8("later")));
    return List.of(
        new AppendEntries(log, from, to, 1, 1, EntryId.NONE, extension, 0, 0),
        new CopiedEntries(log, from, to, 1, EntryId.NONE, extension),
        new AppendEntries(log, from, to, 1, 0, EntryId.NONE, List.of(), 0, 0),
        new AppendEntries(LAST_LOG, from, to, max, max, LAST_ENTRY, List.of(), max, max, true),
        new AppendEntries(log, from, to, max, 1, EntryId.NONE, entriesOfEveryKind(), 2, 3),
        append(from, to, 1, 0),
        append(from, to, 1, 1 << 20),
        append(from, to, 2_000, 300),
        new AppendEntriesResponse(log, from, to, 0, 0, 0, new Accepted(0), 0, FollowerReport.NONE),
        new AppendEntriesResponse(
            LAST_LOG,
            from,
            to,
            max,
            max,
            max,
            new Accepted(max),
            max,
            new FollowerReport(
                max, max, true, true, max, max, true, true, true, max, new StateDigest(max, -1))),
        refusal(from, to, 1, EntryId.NONE, EntryId.NONE),
        refusal(from, to, max, LAST_ENTRY, new EntryId(4, 5)));
  }

  private static Message refusal(
      NodeId from, NodeId to, long term, EntryId previous, EntryId hint) {
    return new AppendEntriesResponse(
        LogId.FIRST, from, to, term, 2, 3, new Refused(previous, hint), 0, FollowerReport.NONE);
  }

  private static List<Message> ofSnapshots(NodeId from, NodeId to) {
    LogId log = LogId.FIRST;
    long max = Message.MAX_COUNT;
    SnapshotMetadata first = SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY);
    SnapshotMetadata last = new SnapshotMetadata(LAST_ENTRY, fullConfiguration(), max).at(max);
    Bytes end = Bytes.utf8("the end");
    return List.of(
        new SnapshotChunk(
            new InstallSnapshot(log, from, to, 1, 0, first), 0, 0, 0, Bytes.EMPTY, false),
        new SnapshotChunk(
            new InstallSnapshot(LAST_LOG, from, to, max, max, last),
            max,
            -1,
            max - end.size(),
            end,
            true),
        chunk(from, to, 0),
        chunk(from, to, 1),
        new SnapshotChunkResponse(log, from, to, 0, 0, EntryId.NONE, 0, -1),
        new SnapshotChunkResponse(log, from, to, 1, 1, new EntryId(8, 2), 1, 0),
        new SnapshotChunkResponse(LAST_LOG, from, to, max, max, LAST_ENTRY, -1, max),
        new InstallSnapshotResponse(log, from, to, 0, 0, 0, 0),
        new InstallSnapshotResponse(LAST_LOG, from, to, max, max, max, max));
  }

  private static List<Message> ofOtherTypes(NodeId from, NodeId to) {
    LogId log = LogId.FIRST;
    long max = Message.MAX_COUNT;
    long lastRequest = Propose.firstRequest(1 << 30);
    return List.of(
        new SeedReport(log, from, to, 0, ClusterConfiguration.EMPTY, true),
        new SeedReport(LAST_LOG, from, to, Long.MIN_VALUE, fullConfiguration(), false),
        new ServerHeartbeat(from, to, 0, List.of(), 0, 0, 0, 0, false),
        new ServerHeartbeat(
            from,
            to,
            Long.MIN_VALUE,
            List.of(new Change(GroupId.FIRST, false), new Change(LAST_GROUP, true)),
            max,
            max,
            0,
            max,
            true),
        new TimeoutNow(log, from, to, 1),
        new TimeoutNow(LAST_LOG, from, to, max),
        new Call(log, from, to, 0),
        new ReadIndex(log, from, to, 1, 1, Long.MIN_VALUE),
        new ReadIndex(LAST_LOG, from, to, max, max, 0),
        new CopyEntries(log, from, to, 0, EntryId.NONE),
        new CopyEntries(LAST_LOG, from, to, max, LAST_ENTRY),
        new CopiedEntries(log, from, to, 1, EntryId.NONE, List.of()),
        new CopiedEntries(LAST_LOG, from, to, max, EntryId.NONE, entriesOfEveryKind()),
        new ReadIndexResponse(log, from, to, 0, 0, -1),
        new ReadIndexResponse(log, from, to, 1, 1, 0),
        new ReadIndexResponse(LAST_LOG, from, to, max, max, max),
        new Propose(
            log,
            from,
            to,
            1,
            0,
            false,
            EntryKind.SESSION_COMMAND,
            List.of(Bytes.EMPTY, Bytes.utf8("x"))),
        new Propose(
            LAST_LOG,
            from,
            to,
            max,
            lastRequest,
            false,
            EntryKind.OPEN_SESSION,
            List.of(Bytes.utf8("last"))),
        new Propose(log, from, to, 1, 2, true, EntryKind.SESSION_COMMAND, List.of(Bytes.EMPTY)),
        new Overloaded(LAST_LOG, from, to, max, "no\nline"),
        new ProposeResponse(log, from, to, 1, 0, ProposeResponse.Result.REFUSED),
        new ProposeResponse(log, from, to, 1, 0, ProposeResponse.Result.OVERLOADED),
        new ProposeResponse(LAST_LOG, from, to, max, lastRequest, ProposeResponse.Result.APPENDED),
        new AdminRequest(log, from, to, 1, 0, false, new ChangeMembers(MembershipChange.NONE)),
        new AdminRequest(LAST_LOG, from, to, max, -1, true, new ChangeMembers(fullChange())),
        new AdminRequest(log, from, to, 1, 0, false, new Announce(announcement("", 1))),
        new AdminRequest(
            log, from, to, 1, 0, false, new Announce(announcement("a:1", Integer.MAX_VALUE))),
        new AdminRequest(log, from, to, 1, 1, false, new TransferLeadership(null)),
        new AdminRequest(log, from, to, 1, 1, false, new TransferLeadership(to)),
        new AdminResponse(log, from, to, 1, 0, new UnderWay("")),
        new AdminResponse(log, from, to, 1, 1, new Declined("no\nline\ud800" + "x".repeat(9_999))),
        new AdminResponse(LAST_LOG, from, to, max, 1, new Changed(fullConfiguration())));
  }

  /**
   * Returns a chunk of 1 MiB of the largest possible snapshot. The first chunk has the number 0.
   */
  static SnapshotChunk chunk(NodeId from, NodeId to, int number) {
    return chunk(from, to, number, CHUNK_BYTES);
  }

  static SnapshotChunk chunk(NodeId from, NodeId to, int number, int bytes) {
    SnapshotMetadata snapshot = new SnapshotMetadata(new EntryId(8, 2), fullConfiguration(), 7);
    return new SnapshotChunk(
        new InstallSnapshot(LogId.FIRST, from, to, 2, 1, snapshot),
        Message.MAX_COUNT,
        number,
        (long) number * bytes,
        Bytes.wrap(pattern(number, bytes)),
        false);
  }

  /** Returns snapshots that use all fields. Their numbers differ, and need more than 32 bits. */
  static List<SnapshotMetadata> fullSnapshots() {
    ClusterConfiguration staying = fullConfiguration();
    ClusterConfiguration leaving = new ClusterConfiguration(
        staying.voters(),
        staying.outgoingVoters(),
        staying.learners(),
        staying.nextLearners(),
        true,
        staying.details(),
        staying.cluster(),
        2);
    return List.of(fullSnapshot((1L << 40) + 20, staying), fullSnapshot((1L << 42) + 20, leaving));
  }

  private static SnapshotMetadata fullSnapshot(long index, ClusterConfiguration configuration) {
    return new SnapshotMetadata(
        new EntryId(index, 2 * index),
        configuration,
        index - 5,
        List.of(index - 3, index - 1),
        3 * index);
  }

  /** Returns a joint configuration that uses all fields. */
  private static ClusterConfiguration fullConfiguration() {
    NodeId incoming = NodeId.of("in");
    NodeId outgoing = NodeId.of("out");
    NodeId learner = NodeId.of("learner");
    return new ClusterConfiguration(
        List.of(incoming),
        List.of(outgoing),
        List.of(learner),
        List.of(outgoing),
        false,
        new TreeMap<>(Map.of(
            incoming,
                new Member(
                    "in.example:7000",
                    Long.MAX_VALUE,
                    Integer.MAX_VALUE,
                    new TreeMap<>(Map.of("http", "ö".repeat(400), "", "")),
                    Integer.MAX_VALUE),
            outgoing, new Member("", Long.MIN_VALUE, 0),
            learner, Member.at("[::1]:65535"))),
        new ClusterNumber(Long.MIN_VALUE, Long.MAX_VALUE),
        Integer.MAX_VALUE);
  }

  private static Announcement announcement(String address, int version) {
    return new Announcement(address, new TreeMap<>(Map.of("name", "value", "", "")), version);
  }

  /** Returns a change that uses all fields. */
  private static MembershipChange fullChange() {
    return MembershipChange.NONE
        .addVoter(NodeId.of("in"), "in.example:7000")
        .addLearner(NodeId.of("learner"))
        .promote(NodeId.of("up"))
        .demote(NodeId.of("down"))
        .remove(NodeId.of("out"))
        .priority(NodeId.of("in"), Integer.MAX_VALUE)
        .version(Integer.MAX_VALUE)
        .leaveJoint()
        .stayJoint()
        .withoutCatchingUp()
        .ifConfigurationIs(fullConfiguration());
  }

  /** Returns a message with consecutive entries, each with a payload of this size. */
  static AppendEntries append(NodeId from, NodeId to, int entries, int payloadBytes) {
    List<LogEntry> list = new ArrayList<>(entries);
    for (int i = 0; i < entries; i++) {
      list.add(new LogEntry(8 + i, 2, EntryKind.COMMAND, Bytes.wrap(pattern(i, payloadBytes))));
    }
    return new AppendEntries(LogId.FIRST, from, to, 2, 1, new EntryId(7, 1), list, 7, 0);
  }

  private static byte[] pattern(int seed, int size) {
    byte[] bytes = new byte[size];
    for (int i = 0; i < size; i++) {
      bytes[i] = (byte) (seed + i);
    }
    return bytes;
  }

  /** Returns a small message whose term is this number. */
  static Message numbered(NodeId from, NodeId to, GroupId group, long number) {
    return new RequestVoteResponse(new LogId(group, Fork.NONE), from, to, number, false, 0);
  }

  private static List<LogEntry> entriesOfEveryKind() {
    List<LogEntry> entries = new ArrayList<>();
    for (EntryKind kind : EnumSet.complementOf(EnumSet.of(EntryKind.EXTENSION))) {
      Bytes payload = switch (kind) {
        case NO_OP -> Bytes.EMPTY;
        case CONFIGURATION -> fullConfiguration().toBytes();
        case OUTCOME -> new CommandOutcome(1, true, "of a command").toBytes();
        default -> Bytes.utf8("of kind " + kind);
      };
      long term = entries.isEmpty() ? 1 : Message.MAX_COUNT;
      entries.add(new LogEntry(entries.size() + 1L, term, term - 1, kind, payload));
    }
    return entries;
  }
}
