// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import static io.quorate.testing.invariant.SafetyPropertiesTest.breaks;
import static io.quorate.testing.invariant.SafetyPropertiesTest.log;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Properties that only a whole simulation checks: each detects a violation that is made by hand.
 */
final class OraclePropertiesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  @Test
  @DisplayName("a leader does not remove entries from its own log")
  void leaderAppendOnly() {
    LeaderAppendOnly appendOnly = new LeaderAppendOnly();
    appendOnly.wrote(A, 2, 0);
    breaks(
        () -> appendOnly.wrote(A, 2, 1),
        "a, the leader of term 2, removes its entries from index 1 on");
  }

  @Test
  @DisplayName("all servers apply a command at the same index")
  void appliedOnce() {
    ExactlyOnce commands = new ExactlyOnce();
    commands.applied(7, 1);
    commands.applied(7, 1);
    commands.applied(8, 2);
    breaks(() -> commands.applied(7, 3), "command 7 is applied at index 1 and at 3");
  }

  @Test
  @DisplayName("a client gets the true outcome of its command, and the outcome does not change")
  void outcomes() {
    ExactlyOnce commands = new ExactlyOnce();
    commands.applied(7, 1);
    commands.acknowledged(7, 1);
    commands.refused(8, "dropped");
    breaks(
        () -> commands.acknowledged(7, 2),
        "command 7 was reported as applied at index 2, but was applied at 1");
    breaks(() -> commands.acknowledged(9, 2), "index 2, but was applied at null");
    breaks(() -> commands.refused(7, "dropped"), "7 is applied at 1, but was refused before");
    breaks(() -> commands.applied(8, 2), "8 is applied at 2, but was refused before: dropped");
  }

  @Test
  @DisplayName(
      "a new configuration waits until the last one and an entry of the term are committed")
  void oneChangeAtATime() {
    ConfigurationSteps steps = new ConfigurationSteps();
    steps.appended(A, voters(A), voters(A, B), true, true);
    breaks(
        () -> steps.appended(A, voters(A), voters(A, B), false, true),
        "a appends voters=a,b before voters=a is committed");
    breaks(
        () -> steps.appended(A, voters(A), voters(A, B), true, false),
        "a appends voters=a,b before an entry of its term is committed");
    breaks(
        () -> steps.appended(A, voters(A), ClusterConfiguration.EMPTY, true, true),
        "a appends a configuration without voters");
  }

  @Test
  @DisplayName(
      "quorums of successive configurations overlap: adding two voters needs a joint configuration")
  void overlappingQuorums() {
    ConfigurationSteps steps = new ConfigurationSteps();
    ClusterConfiguration joint =
        new ClusterConfiguration(List.of(A, B, C), List.of(A), List.of(), List.of());
    steps.appended(A, voters(A), joint, true, true);
    steps.appended(A, joint, voters(A, B, C), true, true);
    breaks(
        () -> steps.appended(A, voters(A), voters(A, B, C), true, true),
        "a appends voters=a,b,c after voters=a: two leaders could be elected");
  }

  @Test
  @DisplayName("the indexes of a server are in order, and its log contains the requested writes")
  void indexes() {
    check(follower(1, 3, 3, 2, 1), 3);
    check(follower(1, 3, 1, 3, 3), 1);
    breaks(() -> check(follower(1, 3, 3, 1, 2), 3), "log 2..3/1 durable 3 commit 1 applied 2");
    breaks(() -> check(follower(1, 3, 3, 4, 1), 3), "log 2..3/1 durable 3 commit 4");
    breaks(() -> check(follower(1, 3, 3, 0, 0), 3), "log 2..3/1 durable 3 commit 0");
    breaks(() -> check(follower(1, 3, 4, 3, 3), 4), "log 2..3/1 durable 4");
    breaks(() -> check(follower(1, 3, 3, 2, 1), 2), "the disk has log 2..2/1, but the status is");
    breaks(() -> check(follower(1, 2, 2, 2, 1), 3), "the requested writes give log 2..3/1");
    breaks(() -> check(follower(0, 3, 3, 2, 1), 3), "the requested writes give log 2..3/1");
  }

  /**
   * Checks a status. The requested writes end with entry 3, the disk ends with entry
   * {@code onDisk}.
   */
  private static void check(CoreStatus status, long onDisk) {
    LogImage disk = log(new EntryId(1, 1), 1, 1, 1);
    disk.truncateFrom(onDisk + 1);
    new IndexOrder().observed(status, log(new EntryId(1, 1), 1, 1), disk, node -> 0);
  }

  @Test
  @DisplayName("the match index of a follower is not beyond the log on its disk")
  void matchIndexes() {
    checkProgress(new FollowerStatus(B, "replicate", 2, 3, false, false, false, null, 0));
    checkProgress(new FollowerStatus(B, "replicate", 3, 4, false, true, false, null, 0));
    breaks(
        () -> checkProgress(new FollowerStatus(B, "replicate", 3, 4, false, false, false, null, 0)),
        "a has the match index 3 for b, whose disk ends at 2");
    breaks(
        () -> checkProgress(new FollowerStatus(B, "replicate", 2, 2, false, false, false, null, 0)),
        "the next index is not above the match index");
  }

  /** Checks what a leader knows about a follower whose disk ends with entry 2. */
  private static void checkProgress(FollowerStatus follower) {
    LogImage log = log(EntryId.NONE, 1, 1, 1);
    new IndexOrder().observed(leader(follower), log, log, node -> 2);
  }

  @Test
  @DisplayName("a leader has votes of a quorum, from this term and from the disks of members")
  void electionQuorum() {
    ElectionQuorum quorum = new ElectionQuorum();
    quorum.received(new RequestVoteResponse(LogId.FIRST, B, A, 2, true, 1));
    leads(quorum, 2);
    breaks(() -> leads(quorum, 3), "a leads term 3 of voters=a,b,c with the votes of [a]");
    quorum.received(new RequestVoteResponse(LogId.FIRST, B, A, 3, false, 1));
    breaks(() -> leads(quorum, 3), "with the votes of [a]");
    quorum.received(new RequestVoteResponse(LogId.FIRST, C, A, 3, true, 2));
    breaks(() -> leads(quorum, 3), "with the votes of [a, c], which are no quorum of members with");
    quorum.received(new RequestVoteResponse(LogId.FIRST, C, A, 3, true, 1));
    leads(quorum, 3);
    quorum.received(new RequestVoteResponse(LogId.FIRST, C, A, 3, true, 2));
    leads(quorum, 3);
    quorum.wiped(A);
    breaks(() -> leads(quorum, 3), "with the votes of [a]");
    quorum.received(new RequestVoteResponse(LogId.FIRST, B, A, 1, true, 1));
    leads(quorum, 1);
  }

  /** Checks that server a leads this term. All members have disk 1. */
  private static void leads(ElectionQuorum quorum, long term) {
    quorum.elected(A, 1, term, voters(A, B, C), (configuration, node, disk) -> disk == 1);
  }

  @Test
  @DisplayName("a leader sends few appends without an answer; repeated entries do not count")
  void unansweredAppends() {
    SendWindow window = new SendWindow(2, 1000);
    window.sent(append(B, 1, 0));
    window.sent(append(B, 2, 0));
    window.sent(append(B, 2, 0));
    window.sent(append(C, 3, 0));
    breaks(() -> window.sent(append(B, 3, 0)), "a has sent b 3 appends with 288 bytes");
    window.received(A, B);
    window.sent(append(B, 4, 0));
  }

  @Test
  @DisplayName("a leader sends few bytes without an answer, but a single entry may have any size")
  void unansweredBytes() {
    SendWindow window = new SendWindow(9, 100);
    window.sent(append(B, 1, 100));
    breaks(() -> window.sent(append(B, 2, 0)), "a has sent b 2 appends with 292 bytes");
  }

  private static AppendEntries append(NodeId to, long index, int size) {
    LogEntry entry = new LogEntry(index, 1, EntryKind.COMMAND, Bytes.wrap(new byte[size]));
    EntryId previous = index == 1 ? EntryId.NONE : new EntryId(index - 1, 1);
    return new AppendEntries(LogId.FIRST, A, to, 1, 1, previous, List.of(entry), 0, 0);
  }

  @Test
  @DisplayName("a leader steps down if no quorum answers for three election timeouts")
  void quorumContact() {
    QuorumContact contact = new QuorumContact(10);
    for (long now = 0; now <= 30; now += 10) {
      contact.observed(leader(), now);
    }
    breaks(
        () -> contact.observed(leader(), 31), "a leads term 1, but no quorum has answered for 3");
    contact.received(A, B, 0, 31);
    breaks(
        () -> contact.observed(leader(), 31), "a leads term 1, but no quorum has answered for 3");
    contact.received(A, B, 1, 31);
    for (long now = 41; now <= 61; now += 10) {
      contact.observed(leader(), now);
    }
    breaks(
        () -> contact.observed(leader(), 62), "a leads term 1, but no quorum has answered for 3");
    contact.observed(follower(0, 3, 3, 3, 3), 62);
  }

  @Test
  @DisplayName("a read sees every write that was acknowledged before the read began")
  void readFreshness() {
    ReadFreshness reads = new ReadFreshness();
    reads.acknowledged(3);
    reads.acknowledged(2);
    long floor = reads.floor();
    reads.acknowledged(4);
    reads.answered("a read", floor, 3);
    breaks(
        () -> reads.answered("a read", floor, 2),
        "a read was answered at index 2 although index 3 was acknowledged before");
  }

  private static ClusterConfiguration voters(NodeId... voters) {
    return ClusterConfiguration.ofVoters(List.of(voters));
  }

  /** Returns the status of leader a, whose log ends with entry 3 of term 1. */
  private static CoreStatus leader(FollowerStatus... progress) {
    return status(RaftRole.LEADER, 0, 3, 3, 3, 3, List.of(progress));
  }

  private static CoreStatus follower(
      long base, long last, long durable, long commit, long applied) {
    return status(RaftRole.FOLLOWER, base, last, durable, commit, applied, List.of());
  }

  private static CoreStatus status(
      RaftRole role,
      long base,
      long last,
      long durable,
      long commit,
      long applied,
      List<FollowerStatus> progress) {
    return new CoreStatus(
        LogId.FIRST,
        A,
        role,
        1,
        null,
        null,
        base == 0 ? EntryId.NONE : new EntryId(base, 1),
        new EntryId(last, 1),
        durable,
        commit,
        applied,
        voters(A, B),
        0,
        EntryId.NONE,
        false,
        false,
        false,
        0,
        progress,
        null);
  }
}
