// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.status.Baseline;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.overview.Overview;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The sentence at the top of the page, from the reports of the servers. */
class HeadlineTest {
  private static final List<NodeId> THREE = ids("a b c");

  private ClusterConfiguration members = ClusterConfiguration.ofVoters(THREE);
  private List<NodeId> unheard = List.of();
  private List<NodeId> full = List.of();
  private List<NodeId> stuck = List.of();
  private List<NodeId> inNextTerm = List.of();
  private Baseline baseline = Baseline.NONE;
  private List<Finding> own = List.of();

  private static List<NodeId> ids(String names) {
    return Stream.of(names.split(" ", -1)).map(NodeId::of).toList();
  }

  private ServerReport report(NodeId self, @Nullable NodeId leader) {
    boolean leads = self.equals(leader);
    var followers = members.members().stream()
        .filter(id -> leads && !id.equals(self))
        .map(id -> new RaftStatus.Follower(
            id,
            "replicate",
            9,
            false,
            false,
            null,
            Duration.ofSeconds(unheard.contains(id) ? 9 : 0)))
        .toList();
    var findings = unheard.stream()
        .filter(id -> leads)
        .map(id -> new Finding("no-answer", id, "", ""))
        .toList();
    boolean isStuck = stuck.contains(self);
    var status = new RaftStatus(
        self,
        leads ? RaftRole.LEADER : RaftRole.FOLLOWER,
        inNextTerm.contains(self) ? 2 : 1,
        leader,
        1,
        9,
        9,
        isStuck ? 4 : 9,
        members,
        1,
        0,
        false,
        false,
        full.contains(self),
        isStuck ? 5 : 0,
        followers,
        null);
    return new ServerReport(
        status,
        new Health(
            true,
            true,
            "",
            Stream.concat(
                    findings.stream(), own.stream().filter(one -> one.server().equals(self)))
                .toList()));
  }

  private GroupView group(long id, @Nullable String leader, String answering) {
    Map<NodeId, Unreachable> silent = new HashMap<>();
    members.members().forEach(member -> silent.put(member, Unreachable.of("down")));
    ids(answering).forEach(silent::remove);
    NodeId named = leader == null ? null : NodeId.of(leader);
    var reports = ids(answering).stream().map(self -> report(self, named)).toList();
    return GroupView.of(new GroupId(id), reports, silent, baseline);
  }

  private String says(@Nullable String leader, String answering) {
    return says(List.of(group(0, leader, answering)));
  }

  private static String says(List<GroupView> groups) {
    Headline headline = Headline.of("x", groups, Notice.ofGroups(groups, Map.of()));
    return headline.level() + ": " + headline.sentence();
  }

  @Test
  void countsTheServersThatCanBeLost() {
    assertThat(says("a", "a b c")).isEqualTo("good: x is serving, and can lose 1 more server.");
    assertThat(says("a", "a b")).isEqualTo("warn: x is serving, but cannot lose another server.");
    members = ClusterConfiguration.ofVoters(ids("a b c d e"));
    assertThat(says("a", "a b c d e")).endsWith("can lose 2 more servers.");
    assertThat(says("a", "a b c d"))
        .isEqualTo("warn: x is serving with 1 problem, and can lose 1 more server.");
  }

  @Test
  void aServerThatAnswersButCannotHelpIsNoSpare() {
    unheard = ids("c");
    assertThat(says("a", "a b c")).contains("cannot lose");
    assertThat(group(0, "a", "a b c").findings()).map(Finding::kind).containsExactly("cut-off");
    full = ids("b");
    assertThat(says("a", "a b c"))
        .isEqualTo("bad: x is not serving: a quorum needs 2 of 3 voters, and it has 1.");
  }

  @Test
  void witnessesCannotReplaceTheLastState() {
    Member witness = new Member("", 0, 0, new TreeMap<>(), Member.EVERY_VERSION);
    members = ClusterConfiguration.ofVoters(ids("a b c d e"))
        .withDetails(new TreeMap<>(
            Map.of(NodeId.of("c"), witness, NodeId.of("d"), witness, NodeId.of("e"), witness)));
    assertThat(says("a", "a b c d e")).endsWith("can lose 1 more server.");
  }

  @Test
  void aLeaderAloneDoesNotServe() {
    inNextTerm = ids("b c");
    assertThat(says("a", "a b c")).endsWith("not serving: it is electing a new leader.");
    stuck = ids("a");
    assertThat(says("a", "a b c")).endsWith("the state machine of the leader a is stuck.");
    stuck = THREE;
    assertThat(says("a", "a b c")).endsWith("its state machine is stuck on every server.");
    full = ids("a");
    assertThat(says("a", "a b c")).endsWith("the leader a cannot write to its disk.");
  }

  @Test
  void whatTheToolCannotSeeIsUnknown() {
    assertThat(says("a", "b c")).isEqualTo("unknown: x may be down: the leader a does not answer.");
    assertThat(says("a", "a")).isEqualTo("unknown: x may be down: no quorum answers this tool.");
    assertThat(says(List.of(group(0, "a", "a b c").unseen())))
        .isEqualTo("unknown: x may be down: no server answers.");
  }

  @Test
  void theWeakestGroupDecides() {
    GroupView well = group(1, "a", "a b c");
    assertThat(says(List.of(well, group(7, null, "a b c"))))
        .isEqualTo("bad: x is not serving in group 7: it has no leader.");
    assertThat(says(List.of(well, group(7, "a", "a b"), group(8, "a", "a c"))))
        .endsWith("cannot lose another server in 2 of 3 groups.");
  }

  @Test
  void aStuckFollowerIsNoSpareAndLagsAfterSeconds() {
    stuck = ids("c");
    assertThat(group(0, "a", "a b c").findings()).map(Finding::kind).containsExactly("no-spare");
    baseline = new Baseline(List.of(report(THREE.get(0), THREE.get(0))), 3_000);
    assertThat(group(0, "a", "a b c").findings()).map(Finding::kind).containsExactly("lag");
    assertThat(says("a", "a b c")).isEqualTo("warn: x is serving, but cannot lose another server.");
  }

  private static List<Finding> findings(String kind, String servers) {
    return ids(servers).stream()
        .map(id -> new Finding(kind, id, id + " has it.", "Act."))
        .toList();
  }

  @Test
  void aHungDiskIsNoCutLink() {
    unheard = ids("c");
    own = findings("disk-slow", "c");
    assertThat(group(0, "a", "a b c").findings()).isEqualTo(own);
  }

  @Test
  void withoutAQuorumTheMissingServersAreGraveAndTheSurvivorsShareANotice() {
    members = ClusterConfiguration.ofVoters(ids("a b c d e"));
    own = findings("no-leader", "a b c");
    assertThat(Notice.ofGroups(List.of(group(0, null, "a b"), group(1, null, "a b")), Map.of()))
        .map(notice -> notice.level() + " " + notice.kind())
        .containsExactly("warn no-leader", "bad no-answer", "bad no-answer", "bad no-answer");
    assertThat(Notice.ofGroups(List.of(group(0, null, "a b c")), Map.of()))
        .map(notice -> notice.level() + " " + notice.kind())
        .containsExactly("bad no-leader", "warn no-answer", "warn no-answer");
  }

  @Test
  void aServerThatReturnsGetsTimeToStartItsGroups() {
    GroupTracker tracker = new GroupTracker();
    var running = Map.of(
        GroupId.FIRST, ids("a b").stream().map(id -> report(id, THREE.get(0))).toList());
    tracker.next(overview("a b", running), 0, 0);
    assertThat(Stream.of(500, 10_000, 20_000)
            .map(time -> tracker.next(overview("a b c", running), time, time))
            .map(sample -> sample.groups().get(GroupId.FIRST).findings().get(0).kind()))
        .containsExactly("starting", "starting", "not-running");
  }

  @Test
  void theEventsTellAFailoverAndStayBounded() {
    EventList events = new EventList();
    ClusterSample well = sample(1_000, group(0, "a", "a b c"));
    ClusterSample lost = sample(1_500, group(0, null, "b c"));
    events.add(well, lost);
    events.add(lost, sample(4_000, group(0, "b", "b c")));
    assertThat(events.events())
        .map(EventList.Event::text)
        .containsExactly("Writes paused for about 3 s.", "b took over from a.");
    events.add(well, sample(5_000, group(0, "b", "b c")));
    assertThat(events.events()).map(EventList.Event::times).containsExactly(2L, 1L);
    for (int i = 1; i < 100; i++) {
      events.add(well, sample(i * 60_000L, group(0, "b", "b c")));
    }
    assertThat(events.events()).hasSize(EventList.MAX_EVENTS);
  }

  @Test
  void onlyThePauseOfABusyGroupBeginsWithItsLastCommit() {
    assertThat(pauseAfter(1, 1, 1, 1, 1, 0, 0, 0, 0, 0, 0)).contains("about 4 s");
    assertThat(pauseAfter(0, 0, 0, 1, 1, 0, 0, 0, 0, 0, 0)).contains("about 1 s");
    assertThat(pauseAfter(1, 1, 1, 1, 1, 0, 0, 0, 0, 0, 1)).contains("about 1 s");
  }

  @Test
  void aPauseWhoseBeginningOrEndWasNotSeenHasOnlyALowerBound() {
    EventList events = new EventList();
    GroupView lost = group(0, null, "b");
    events.add(sample(0, lost), sample(15_000, lost));
    events.addGap(sample(15_000, lost), sample(47_000, lost));
    events.add(sample(47_000, lost), sample(50_000, lost));
    events.add(sample(50_000, lost), sample(50_500, group(0, "b", "b c")));
    assertThat(events.events())
        .map(EventList.Event::text)
        .containsExactly(
            "Writes paused for at least 3 s.",
            "This tool did not watch for 32 s.",
            "Writes paused for at least 15 s.");
  }

  @Test
  void aSilenceThatPrecedesTheToolHasTheLeadersFigure() {
    unheard = ids("c");
    GroupTracker tracker = new GroupTracker();
    var running = Map.of(GroupId.FIRST, List.of(report(THREE.get(0), THREE.get(0))));
    assertThat(tracker.next(overview("a b", running), 100, 100).silentSince())
        .isEqualTo(Map.of(THREE.get(2), -8_900L));
    assertThat(tracker.next(overview("a", running), 600, 600).silentSince())
        .containsEntry(THREE.get(1), 100L);
    assertThat(tracker.silentLonger()).isEqualTo(ids("c"));
  }

  @Test
  void aReplacementHasAnEventForEachServer() {
    EventList events = new EventList();
    ClusterSample before = sample(0, group(0, "a", "a b c"));
    members = ClusterConfiguration.ofVoters(ids("a b d"));
    ClusterSample after = sample(500, group(0, "a", "a b d"));
    events.add(before, after);
    for (Level level : List.of(Level.WARN, Level.GOOD, Level.WARN, Level.GOOD)) {
      events.addVerdict(after, level, false);
    }
    assertThat(events.events())
        .map(event -> event.times() + " " + event.text())
        .containsExactly("1 All is well.", "1 c was removed.", "1 d was added.");
  }

  /** Returns the event of a brief failover that follows rounds with these numbers of commits. */
  private String pauseAfter(int... commits) {
    EventList events = new EventList();
    GroupView led = group(0, "a", "a b c");
    ClusterSample last = sample(0, led);
    for (int added : commits) {
      led = new GroupView(
          led.id(), led.leader(), led.commit() + added, led.members(), List.of(), led.service());
      ClusterSample next = sample(last.time() + 500, led);
      events.add(last, next);
      last = next;
    }
    ClusterSample lost = sample(last.time() + 500, group(0, null, "b c"));
    events.add(last, lost);
    events.add(lost, sample(lost.time() + 500, group(0, "b", "b c")));
    return events.events().get(0).text();
  }

  @Test
  void aGroupStaysWhileItsOnlyServerIsSilent() {
    GroupTracker tracker = new GroupTracker();
    var running = Map.of(GroupId.FIRST, List.of(report(NodeId.of("c"), null)));
    assertThat(tracker.next(overview("a b c", running), 0, 0).groups()).hasSize(1);
    assertThat(tracker.next(overview("a b", Map.of()), 1, 1).paused()).hasSize(1);
    assertThat(tracker.next(overview("a b", Map.of()), 2, 2).configurations())
        .containsExactly(members);
    assertThat(tracker.next(overview("c", Map.of()), 3, 3).paused())
        .as("c is starting")
        .hasSize(1);
    assertThat(tracker.next(overview("a b c", Map.of()), 4, 4).groups()).isEmpty();
    assertThat(tracker.configurations()).containsExactly(members);
  }

  private static Overview overview(String answering, Map<GroupId, List<ServerReport>> groups) {
    var addresses = new TreeMap<NodeId, NodeAddress>();
    ids(answering).forEach(id -> addresses.put(id, NodeAddress.of(id + ":1")));
    return new Overview(
        new TreeMap<>(groups),
        addresses,
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeSet<>());
  }

  private static ClusterSample sample(long time, GroupView group) {
    return new ClusterSample(
        time, new TreeMap<>(Map.of(group.id(), group)), Map.of(NodeId.of("a"), 0L));
  }
}
