// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.overview.Overview;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The summary from a series of reports. Most have no findings, like those of earlier releases. */
class ServiceSummaryTest {
  private static final String WHOLE = "x is serving, and can lose 1 more server.";
  private static final String NO_SPARE = "x is serving, but cannot lose another server.";
  private static final String NO_COMMIT = "x is not serving: commands wait, and are not committed.";

  private static final class Server {
    final NodeId id;
    final List<Finding> findings = new ArrayList<>();
    long stored = 10;
    long applied = 10;
    boolean answers = true;
    boolean isReady = true;
    boolean hearsLeader = true;
    boolean lostDisk;

    Server(String id) {
      this.id = NodeId.of(id);
    }

    void report(String kind, Server about) {
      findings.add(new Finding(kind, about.id, "It is so.", "Start it, or check its network."));
    }
  }

  private final Server a = new Server("a");
  private final Server b = new Server("b");
  private final Server c = new Server("c");
  private final List<Server> all = List.of(a, b, c);
  private final ReportHistory history = new ReportHistory();
  private @Nullable Server leader = a;
  private long term = 1;
  private long last = 10;
  private long commit = 10;
  private long now;

  private ServerReport reportOf(Server server) {
    boolean leads = server.equals(leader);
    var followers = all.stream()
        .filter(other -> leads && !other.equals(server))
        .map(other -> new RaftStatus.Follower(
            other.id,
            "replicate",
            other.stored,
            other.lostDisk,
            false,
            null,
            Duration.ofSeconds(other.answers ? 0 : 9)))
        .toList();
    var members = ClusterConfiguration.ofVoters(List.of(a.id, b.id, c.id));
    RaftRole role = leads ? RaftRole.LEADER : RaftRole.FOLLOWER;
    NodeId known = leader == null || !server.hearsLeader ? null : leader.id;
    return new ServerReport(
        new RaftStatus(
            server.id,
            role,
            term,
            known,
            1,
            last,
            commit,
            server.applied,
            members,
            1,
            0,
            false,
            false,
            false,
            0,
            followers,
            null),
        new Health(
            true, server.isReady, server.isReady ? "" : "it waits", List.copyOf(server.findings)));
  }

  private List<ServerReport> reports() {
    return all.stream().filter(server -> server.answers).map(this::reportOf).toList();
  }

  private String after(long millis) {
    now += millis;
    history.add(
        new Overview(
            new TreeMap<>(Map.of(GroupId.FIRST, reports())),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            List.of(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeSet<>()),
        now,
        now);
    return history.summary(null).sentence("x", 0);
  }

  private void commit(long index) {
    last = Math.max(last, index);
    commit = index;
    all.forEach(server -> server.stored = server.applied = index);
  }

  @Test
  void anIdleGroupNeedsOneLook() {
    assertThat(after(0)).isEqualTo(WHOLE);
    assertThat(history.needsAnotherLook()).isFalse();
    last++;
    assertThat(after(60_000)).isEqualTo(WHOLE);
  }

  @Test
  void aBusyGroupServesAlthoughEntriesAlwaysWait() {
    for (int look = 0; look < 50; look++) {
      commit(last);
      c.stored = c.applied = commit - 5;
      last += 100_000;
      assertThat(after(200)).isEqualTo(WHOLE);
      assertThat(history.needsAnotherLook()).isEqualTo(look == 0);
    }
  }

  @Test
  void entriesThatStayUncommittedAreAnOutageUnderAnyLeader() {
    last++;
    after(0);
    assertThat(after(2_999)).isEqualTo(WHOLE);
    assertThat(history.needsAnotherLook()).isTrue();
    assertThat(after(1)).isEqualTo(NO_COMMIT);
    assertThat(history.needsAnotherLook()).isFalse();
    leader = b;
    term++;
    assertThat(after(500)).isEqualTo(NO_COMMIT);
    commit(last);
    assertThat(after(500)).isEqualTo(WHOLE);
  }

  @Test
  void aTrickleOfCommitsIsNoService() {
    last = 1_000;
    after(0);
    commit(20);
    assertThat(after(3_000)).isEqualTo("x is overloaded: commands are not committed in time.");
    commit(600);
    assertThat(after(3_000)).isEqualTo(WHOLE);
  }

  @Test
  void aFollowerThatStoresNothingIsNoSpareAndMakesNoQuorum() {
    commit(20);
    b.stored = 10;
    after(0);
    assertThat(after(3_000)).isEqualTo(NO_SPARE);
    assertThat(history.summary(null).aboutUnfit()).singleElement().asString().startsWith("b ");
    c.answers = false;
    assertThat(after(500)).isEqualTo("x is not serving: no quorum stores the leader's entries.");
    b.stored++;
    c.answers = true;
    assertThat(after(500)).isEqualTo(NO_SPARE);
  }

  @Test
  void stateMachinesAreJudgedByTheirProgress() {
    commit(1_000);
    a.applied = b.applied = 10;
    after(0);
    assertThat(after(3_000)).startsWith("x is not serving").endsWith("applies none.");
    a.applied = 20;
    assertThat(after(3_000)).isEqualTo("x is overloaded: commands are not applied in time.");
    a.applied = commit;
    assertThat(after(3_000)).isEqualTo(NO_SPARE);
  }

  @Test
  void whatServersKnowOfTheirOwnWaitsCountsAtOnce() {
    b.isReady = false;
    assertThat(after(0)).isEqualTo(NO_SPARE);
    b.isReady = true;
    a.report("disk-slow", a);
    assertThat(after(0)).isEqualTo(NO_SPARE);
    a.report("not-serving", a);
    assertThat(after(0)).startsWith("x is not serving");
    a.report("backlog", a);
    assertThat(after(0)).startsWith("x is overloaded");
    a.report("no-commit", a);
    assertThat(after(0)).isEqualTo(NO_COMMIT);
  }

  private String adviceOn(String kind, Map<NodeId, Unreachable> silent) {
    return Diagnosis.of(reports(), silent).stream()
        .filter(finding -> finding.kind().equals(kind))
        .findFirst()
        .orElseThrow()
        .advice();
  }

  @Test
  void theAdviceBlamesAHungDiskAndNotTheNetwork() {
    a.report("no-answer", b);
    b.report("disk-slow", b);
    assertThat(adviceOn("no-answer", Map.of())).contains("disk").doesNotContain("Start", "network");
    b.hearsLeader = false;
    assertThat(adviceOn("no-answer", Map.of())).contains("network");
    leader = null;
    a.report("no-leader", a);
    assertThat(adviceOn("no-leader", Map.of())).contains("network");
    c.report("disk-slow", c);
    assertThat(adviceOn("no-leader", Map.of())).endsWith("repair the disks of [b, c].");
  }

  @Test
  void theAdviceBlamesTheWaitForVotersAndNotTheNetwork() {
    leader = null;
    c.answers = false;
    a.report("no-leader", a);
    b.report("waiting-for-voters", b);
    assertThat(adviceOn("no-leader", Map.of()))
        .isEqualTo("A quorum runs: [a, b]. Its election waits for absent voters.");
  }

  @Test
  void nobodyIsToldToStartAServerThatRefusesACertificate() {
    b.answers = false;
    var silent = Map.of(b.id, new Unreachable(Cause.CERTIFICATE, "any words"));
    assertThat(adviceOn("no-answer", silent)).contains("restart no server");
    a.report("no-answer", b);
    assertThat(adviceOn("no-answer", silent))
        .contains("restart no server", "No further server may fail.");
  }

  @Test
  void theAdviceOnAPausedServerWarnsOfTheOnlyCopy() {
    b.answers = false;
    b.lostDisk = true;
    a.report("no-answer", b);
    var silent = Map.of(b.id, new Unreachable(Cause.PAUSED, "any words"));
    assertThat(adviceOn("no-answer", silent)).endsWith("No further server may fail.");
    c.lostDisk = true;
    assertThat(adviceOn("no-answer", silent)).endsWith("may fail: only a has all data.");
  }

  @Test
  void preview10AdvisesToStartServersOnlyIfOneIsMissing() {
    b.findings.add(new Finding("state-machine", b.id, "It is so.", "Start the missing servers."));
    assertThat(adviceOn("state-machine", Map.of())).startsWith("All servers run");
    c.answers = false;
    assertThat(adviceOn("state-machine", Map.of())).isEqualTo("Start the missing servers.");
  }

  @Test
  void nobodyIsToldToStartAPausedServer() {
    b.answers = false;
    var silent = Map.of(b.id, new Unreachable(Cause.PAUSED, "b:1 refuses connections"));
    assertThat(adviceOn("no-answer", silent)).contains("Resume or restart it");
    a.report("no-answer", b);
    assertThat(adviceOn("no-answer", silent))
        .contains("Resume or restart it")
        .doesNotContain("Start it");
  }
}
