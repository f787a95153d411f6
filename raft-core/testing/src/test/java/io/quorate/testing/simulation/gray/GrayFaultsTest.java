// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Report;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.gray.GrayFault.Direction;
import io.quorate.testing.simulation.gray.GrayFault.Kind;
import io.quorate.testing.simulation.gray.GrayFault.Target;
import io.quorate.testing.simulation.gray.GrayPlan.Routing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Some gray faults. Each oracle must accept what happens, and refuse a falsified record of it. */
@Tag("clockless")
class GrayFaultsTest {
  private static final Health ALL_IS_WELL = new Health(true, true, "", List.of());
  private static final Health TOO_SLOW = new Health(true, false, "it is too slow", List.of());

  private static GrayPlan plan(Kind kind, long amount, Target target) {
    return plan(1, kind, amount, target);
  }

  private static GrayPlan plan(long seed, Kind kind, long amount, Target target) {
    return new GrayPlan(
        seed,
        new GrayFault(kind, amount, target, kind.isOfLink() ? Direction.OUT : Direction.BOTH),
        new GrayPlan.Shape(3, kind == Kind.MISSING_SEED ? 2 : 1, GrayPlan.Leaders.TOGETHER),
        new GrayPlan.Load(GrayPlan.Routing.EVERY_SERVER, 5, 25, 20_000, 1),
        GrayPlan.Calls.DEFAULT,
        50,
        1);
  }

  private static Episode play(Kind kind, long amount, Target target) {
    return play(plan(kind, amount, target));
  }

  private static Episode play(GrayPlan plan) {
    List<Episode> episodes = GrayRun.play(plan, new Timeline(Timeline.Detail.NOTHING));
    for (ServiceOracle oracle : ServiceOracle.values()) {
      Verdict verdict = oracle.judge(episodes);
      assertThat(verdict.result())
          .as("%s: %s", oracle, verdict.text())
          .isNotEqualTo(Verdict.Result.FAILED);
    }
    return episodes.get(0);
  }

  private static GrayCampaign playWithDefaultCalls(long... seeds) {
    GrayCampaign campaign = new GrayCampaign(System.out::println, Timeline.Detail.NOTHING);
    LongStream.of(seeds).mapToObj(GrayPlan::drawWithDefaultCalls).forEach(campaign::play);
    return campaign;
  }

  private static Episode playWithTimeout(GrayPlan plan, Routing routing, int millis) {
    GrayPlan.Calls calls = new GrayPlan.Calls(Duration.ofMillis(millis), false);
    return GrayRun.play(plan.with(routing, calls), new Timeline(Timeline.Detail.NOTHING))
        .get(0);
  }

  private static void assertTellsApart(ServiceOracle oracle, Episode real, Episode falsified) {
    assertThat(oracle.judge(List.of(real))).as("%s", oracle).isEqualTo(Verdict.HELD);
    assertThat(oracle.judge(List.of(falsified)).result())
        .as("%s", oracle)
        .isEqualTo(Verdict.Result.FAILED);
  }

  /** Returns the episode as if all servers had always reported this health. */
  private static Episode reporting(Health health, Episode real) {
    UnaryOperator<Probe> falsify = probe -> {
      Map<NodeId, Report> reports = new TreeMap<>(probe.reports());
      reports.replaceAll((id, report) -> new Report(health, health, report.groups()));
      return new Probe(probe.at(), reports);
    };
    return new Episode(
        real.plan(),
        real.sick(),
        real.requests(),
        real.probes().stream().map(falsify).toList(),
        real.recovery().stream().map(falsify).toList());
  }

  @Test
  @DisplayName("a former leader with a hung disk is not ready until the disk works again")
  void hungDisk() {
    Episode real = play(Kind.HUNG_DISK, 0, Target.LEADER);
    Finding order = new Finding("no-answer", real.sick().get(0), "n1 is silent.", "Start it.");

    assertThat(real.dueProbes().get(0).findings()).map(Finding::kind).contains("disk-slow");
    assertTellsApart(ServiceOracle.SICK_NOT_READY, real, reporting(ALL_IS_WELL, real));
    assertTellsApart(ServiceOracle.READY_AGAIN, real, reporting(TOO_SLOW, real));
    assertTellsApart(
        ServiceOracle.TRUE_ADVICE,
        real,
        reporting(new Health(true, true, "", List.of(order)), real));
  }

  @Test
  @DisplayName("the others serve beside a leader with a thin link")
  void thinLeader() {
    Episode real = play(Kind.THIN_LINK, 25_000, Target.LEADER);
    CompletableFuture<?> timeout = CompletableFuture.failedFuture(new TimeoutException());
    List<Request> withoutReads = real.requests().stream()
        .map(any -> any.isRead()
            ? new Request(any.at(), any.server(), any.group(), true, any.isSent(), timeout)
            : any)
        .toList();

    assertTellsApart(
        ServiceOracle.OTHERS_SERVE,
        real,
        new Episode(real.plan(), real.sick(), withoutReads, real.probes(), real.recovery()));
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "with thin links everywhere, the servers stay ready and the leadership comes to rest")
  @SuppressWarnings("DistinctVarargsChecker") // Each probe counts twice.
  void thinLinks() {
    // In the first run, the replaced leader learns the new term before it hears its successor.
    play(plan(1, Kind.THIN_LINK, 25_000, Target.ALL));
    Episode real = play(plan(2, Kind.THIN_LINK, 25_000, Target.ALL));
    List<Probe> twice =
        Stream.concat(real.probes().stream(), real.probes().stream()).toList();

    assertTellsApart(ServiceOracle.SLOW_STAY_READY, real, reporting(TOO_SLOW, real));
    assertTellsApart(ServiceOracle.SOME_READY, real, reporting(TOO_SLOW, real));
    assertTellsApart(
        ServiceOracle.LEADER_STAYS,
        real,
        new Episode(real.plan(), real.sick(), real.requests(), twice, real.recovery()));
  }

  @Test
  @Tag("slow")
  @DisplayName("a replaced leader is not ready, although its clogged links bring only old messages")
  void cloggedLeader() {
    GrayCampaign campaign = playWithDefaultCalls(32, 72, 990);

    assertThat(campaign.failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "a sick leader goes although only one follower has callers, also in a quiescent group")
  void callersOnOneFollower() {
    GrayCampaign campaign = playWithDefaultCalls(10188, 10448, 10937, 11245);

    assertThat(campaign.failures()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE_FOLLOWER", "ROAMING"})
  @Tag("slow")
  @DisplayName("a congested leader is replaced although its callers give up after 500 ms")
  void shortTimeouts(Routing routing) {
    Episode real = playWithTimeout(plan(Kind.THIN_LINK, 10_000, Target.LEADER), routing, 500);

    assertThat(ServiceOracle.OTHERS_SERVE.judge(List.of(real))).isEqualTo(Verdict.HELD);
    assertThat(real.probes().stream().flatMap(Probe::findings))
        .map(Finding::kind)
        .doesNotContain("clock");
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "a follower whose batches are lost is not ready, although single commands get refusals")
  void lostBatches() {
    assertThat(GrayMain.run(System.out::println, "20059", "20455").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a server whose requests all fail is not ready if its steps often just reach 2 s")
  void stepsAtTheLimit() {
    assertThat(GrayMain.run(System.out::println, "700063", "700163").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a server need not report the commands that overloaded clients never send")
  void shedByClients() {
    assertThat(GrayMain.run(System.out::println, "700338").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a fault is repeated only after the delayed messages of the first one have arrived")
  void repeatedDelay() {
    assertThat(GrayMain.run(System.out::println, "710036", "710910").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a distant follower with short timeouts stays ready although some reads take 2 s")
  void distantFollower() {
    assertThat(GrayMain.run(System.out::println, "20599").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a lagging former leader stays ready while the others commit slowly")
  void laggingInSharedOverload() {
    assertThat(GrayMain.run(System.out::println, "20357", "33915").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("an outage stays reported while leaders come and go without a commit")
  void shortLivedLeaders() {
    assertThat(GrayMain.run(System.out::println, "20514", "20802").failures()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("a leader whose backlog grows slowly hands over at the limit")
  void slowlyGrowingBacklog() {
    assertThat(GrayMain.run(System.out::println, "20903", "701117").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a slow state machine does not excuse a leader whose commits are slow too")
  void slowCommitsAndApplies() {
    assertThat(GrayMain.run(System.out::println, "41459").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("neither an election nor commands that are sent back hide failing requests")
  void interruptedEvidence() {
    assertThat(GrayMain.run(System.out::println, "41013", "41602").failures()).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("a server that may stay ready behind a thin link reports its failures")
  void onlyReported() {
    assertThat(GrayMain.run(System.out::println, "41324", "41993").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a leader whose links fill slowly is replaced once its commits reach 2 s")
  void slowlyFillingLink() {
    assertThat(GrayMain.run(System.out::println, "111", "311").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a replaced leader may be ready again as soon as its links have drained")
  void drainedLink() {
    assertThat(GrayMain.run(System.out::println, "1029").failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  @DisplayName("a server that catches up reports that its callers wait")
  void waitsWhileCatchingUp() {
    assertThat(GrayMain.run(System.out::println, "600027").failures()).isEmpty();
  }

  @ParameterizedTest
  @Tag("thorough")
  @EnumSource(GrayPlan.Leaders.class)
  @DisplayName(
      "idle groups come to rest while a busy one congests the links of each of its leaders")
  void idleGroupsInOverload(GrayPlan.Leaders leaders) {
    play(new GrayPlan(
        1,
        new GrayFault(Kind.THIN_LINK, 100_000, Target.ALL, Direction.OUT),
        new GrayPlan.Shape(3, 9, leaders),
        new GrayPlan.Load(Routing.EVERY_SERVER, 10, 25, 20_000, 1),
        GrayPlan.Calls.DEFAULT,
        120,
        1));
  }

  @Test
  @Tag("slow")
  @DisplayName("rarely used groups leave a congested leader together")
  void rarelyUsedGroups() {
    GrayPlan plan = new GrayPlan(
        1,
        new GrayFault(Kind.THIN_LINK, 5_330, Target.LEADER, Direction.OUT),
        new GrayPlan.Shape(3, 50, GrayPlan.Leaders.TOGETHER),
        new GrayPlan.Load(Routing.EVERY_SERVER, 5, 20, 4_000, 50),
        GrayPlan.Calls.DEFAULT,
        50,
        1);
    Episode real = playWithTimeout(plan, Routing.EVERY_SERVER, 1_000);

    assertThat(ServiceOracle.OTHERS_SERVE.judge(List.of(real))).isEqualTo(Verdict.HELD);
    assertThat(real.dueProbes().get(0).isReady(real.sick().get(0))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 1_000})
  @Tag("slow")
  @DisplayName("timeouts beside prompt commits are reported, and change no leader or readiness")
  void lesserSlowness(int millis) {
    Episode real =
        playWithTimeout(plan(Kind.LATE_LINK, 300, Target.ALL), Routing.ONE_FOLLOWER, millis);

    assertThat(real.probes()).allMatch(Probe::areAllReady);
    assertThat(real.probes().stream()
            .map(one -> one.leader(0).orElseThrow().term())
            .distinct())
        .hasSize(1);
    assertTellsApart(ServiceOracle.TIMEOUTS_REPORTED, real, reporting(ALL_IS_WELL, real));
    assertThat(ServiceOracle.READY_AGAIN.judge(List.of(real))).isEqualTo(Verdict.HELD);
  }

  @Test
  @DisplayName("an outage is reported if all links lose a large command")
  void lossyLinks() {
    Episode real = play(Kind.LOSSY_LINK, 10_000, Target.ALL);

    assertTellsApart(ServiceOracle.OUTAGE_REPORTED, real, reporting(ALL_IS_WELL, real));
  }

  @Test
  @DisplayName("a group that waits for a seed says so, and leaves its servers ready")
  void missingSeed() {
    Episode real = play(Kind.MISSING_SEED, 0, Target.FOLLOWER);

    assertTellsApart(ServiceOracle.OTHERS_READY, real, reporting(TOO_SLOW, real));
    assertTellsApart(ServiceOracle.WAITING_GROUP, real, reporting(TOO_SLOW, real));
  }

  @Test
  @Tag("slow")
  @DisplayName("a run repeats exactly, although blocked writes have threads of their own")
  void deterministic() {
    GrayPlan plan = plan(Kind.SLOW_DISK, 700, Target.ALL);
    Timeline first = new Timeline(Timeline.Detail.MESSAGES);
    Timeline second = new Timeline(Timeline.Detail.MESSAGES);

    GrayRun.play(plan, first);
    GrayRun.play(plan, second);

    assertThat(first.lines()).hasSizeGreaterThan(1_000).isEqualTo(second.lines());
  }
}
