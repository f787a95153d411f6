// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import static io.quorate.testing.invariant.SafetyPropertiesTest.breaks;
import static io.quorate.testing.invariant.SafetyPropertiesTest.log;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A message promises nothing that is not on the disk of its sender. */
final class DurablePromisesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final LogImage EMPTY = log(EntryId.NONE);

  @Test
  @DisplayName("votes, candidacy and leadership are on the disk")
  void votes() {
    RequestVoteResponse granted = new RequestVoteResponse(LogId.FIRST, A, B, 3, true, 0);
    accepts(granted, new HardState(3, B, 0), EMPTY);
    accepts(granted, new HardState(4, null, 0), EMPTY);
    rejects(granted, new HardState(3, null, 0), EMPTY, "the disk has t3 vote=none");
    rejects(granted, new HardState(3, A, 0), EMPTY, "vote=a");
    rejects(granted, new HardState(2, B, 0), EMPTY, "the disk has t2");
    accepts(new RequestVoteResponse(LogId.FIRST, A, B, 3, false, 0), HardState.INITIAL, EMPTY);

    RequestVote candidacy = new RequestVote(LogId.FIRST, A, B, 3, EntryId.NONE, false);
    accepts(candidacy, new HardState(3, A, 0), EMPTY);
    rejects(candidacy, new HardState(2, A, 0), EMPTY, "the disk has t2");
    rejects(candidacy, new HardState(3, B, 0), EMPTY, "vote=b");

    AppendEntries leadership =
        new AppendEntries(LogId.FIRST, A, B, 3, 1, EntryId.NONE, List.of(), 0, 0);
    accepts(leadership, new HardState(3, A, 0), EMPTY);
    rejects(leadership, new HardState(3, null, 0), EMPTY, "vote=none");
  }

  @Test
  @DisplayName("pre-votes promise nothing")
  void preVotes() {
    accepts(new PreVote(LogId.FIRST, A, B, 9, EntryId.NONE), HardState.INITIAL, EMPTY);
    accepts(new PreVoteResponse(LogId.FIRST, A, B, 9, true, 0, 0), HardState.INITIAL, EMPTY);
  }

  @Test
  @DisplayName("acknowledged entries are on the disk and are those of the leader")
  void acknowledgements() {
    Message upToTwo = answer(new Accepted(2));
    HardState term3 = new HardState(3, null, 0);
    accepts(upToTwo, term3, log(EntryId.NONE, 1, 3, 3));
    accepts(upToTwo, term3, log(new EntryId(5, 3)));
    rejects(upToTwo, term3, log(EntryId.NONE, 1), "the log on the disk ends with 1/1");
    rejects(upToTwo, new HardState(2, null, 0), log(EntryId.NONE, 1, 2), "the disk is in term 2");

    new DurablePromises(term3, log(EntryId.NONE, 1, 3), log(EntryId.NONE, 1, 3)).check(upToTwo);
    breaks(
        () -> new DurablePromises(term3, log(EntryId.NONE, 1, 2), log(EntryId.NONE, 1, 3))
            .check(upToTwo),
        "entry 2 on the disk has term 2, that of the leader has term 3");

    EntryId last = new EntryId(1, 1);
    accepts(answer(new Refused(new EntryId(9, 3), last)), HardState.INITIAL, EMPTY);
  }

  @Test
  @DisplayName("an installed snapshot is on the disk, and messages name the right disk")
  void snapshots() {
    HardState term3 = new HardState(3, null, 0, 7);
    Message upToTwo = new InstallSnapshotResponse(LogId.FIRST, A, B, 3, 1, 2, 7);
    accepts(upToTwo, term3, log(new EntryId(2, 1)));
    rejects(upToTwo, term3, log(EntryId.NONE, 1), "the log on the disk ends with 1/1");
    rejects(upToTwo, new HardState(2, null, 0, 7), log(new EntryId(2, 1)), "the disk is in term 2");
    rejects(
        upToTwo,
        new HardState(3, null, 0, 8),
        log(new EntryId(2, 1)),
        "it names disk 7, the disk is 8");
    accepts(new InstallSnapshotResponse(LogId.FIRST, A, B, 3, 1, 0, 7), term3, EMPTY);
    rejects(
        new RequestVoteResponse(LogId.FIRST, A, B, 3, true, 6),
        new HardState(3, B, 0, 7),
        EMPTY,
        "it names disk 6");
    rejects(new TimeoutNow(LogId.FIRST, A, B, 3), term3, EMPTY, "vote=none");
  }

  @Test
  @DisplayName("a seed reports only a first configuration that is on its disk, or already void")
  void seedReports() {
    ClusterNumber reported = new ClusterNumber(0, 2);
    ClusterConfiguration first = ClusterConfiguration.ofVoters(List.of(A, B)).withCluster(reported);
    Message report = new SeedReport(LogId.FIRST, A, B, 0, first, false);
    LogImage none = new LogImage(SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY));
    accepts(report, HardState.INITIAL, new LogImage(SnapshotMetadata.bootstrap(first)));
    accepts(report, inCluster(new ClusterNumber(0, 1)), none);
    rejects(report, HardState.INITIAL, none, "the disk has");
    rejects(report, inCluster(reported), none, "the disk has");
  }

  private static HardState inCluster(ClusterNumber cluster) {
    return new HardState(0, null, 0, 0, 0, 0, List.of(), cluster, Fork.NONE, 0);
  }

  private static Message answer(AppendEntriesResponse.Result result) {
    return new AppendEntriesResponse(LogId.FIRST, A, B, 3, 1, 0, result, 0, FollowerReport.NONE);
  }

  private static void accepts(Message message, HardState disk, LogImage log) {
    new DurablePromises(disk, log, null).check(message);
  }

  private static void rejects(
      Message message, HardState disk, LogImage log, @Nullable String reason) {
    breaks(() -> new DurablePromises(disk, log, null).check(message), String.valueOf(reason));
  }
}
