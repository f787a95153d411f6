// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.testing.spec.Tlc;
import io.quorate.testing.trace.RecordedRun;
import io.quorate.testing.trace.TraceModule;
import io.quorate.testing.trace.TraceRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Checks recorded runs of real servers against the TLA+ specification. */
@Tag("slow")
@Tag("clockless")
class TraceTest {
  private static final List<NodeId> FIRST_VOTERS =
      List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
  private static final int MOST_SERVERS = 5;
  private static final int MAX_LINES = Integer.getInteger("trace.lines", Campaigns.size(200, 400));
  private static final int SEEDS = Integer.getInteger("trace.seeds", Campaigns.size(4, 24));

  private static final class Counter implements StateMachine<Long, Long> {
    private long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      sum += entry.command();
      return sum;
    }
  }

  /** Records the run of a seed. */
  private static RecordedRun record(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    TraceRecorder recorder = new TraceRecorder(MAX_LINES);
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder().everyEntries(0).build())
        .build();
    Set<NodeId> down = new HashSet<>();
    List<CompletableFuture<?>> ignored = new ArrayList<>();
    try (TestCluster<Long, Long, Counter> cluster = TestCluster.start(
        FIRST_VOTERS.size(), seed, config, Counter::new, Codec.int64(), recorder::observer)) {
      while (!recorder.isFull()) {
        step(cluster, random, down, ignored);
      }
      return recorder.run();
    }
  }

  /** Runs a random action. Adds the futures of its requests to the last list. */
  private static void step(
      TestCluster<Long, Long, Counter> cluster,
      SplittableRandom random,
      Set<NodeId> down,
      List<CompletableFuture<?>> ignored) {
    List<NodeId> servers = cluster.servers();
    NodeId some = servers.get(random.nextInt(servers.size()));
    Consumer<Consumer<NodeId>> onEach =
        action -> servers.stream().filter(id -> !down.contains(id)).forEach(action);
    switch (random.nextInt(16)) {
      case 0 -> {
        if (!down.contains(some) && down.size() < servers.size() / 2) {
          cluster.crash(some);
          down.add(some);
        }
      }
      case 1, 2, 3 -> {
        if (down.remove(some)) {
          cluster.restart(some);
        }
      }
      case 4 -> cluster.isolate(some);
      case 5 -> cluster.heal();
      case 6, 7 -> cluster.advance(Duration.ofMillis(random.nextInt(2000)));
      case 8 -> {
        if (servers.size() < MOST_SERVERS) {
          cluster.join();
        }
      }
      case 9, 10 -> {
        if (random.nextBoolean()) {
          awaitElection(cluster);
        }
        NodeId other = servers.get(random.nextInt(servers.size()));
        int kind = random.nextInt(5);
        onEach.accept(id -> ignored.add(cluster.node(id).change(none -> {
          MembershipChange change = none.withoutCatchingUp();
          return switch (kind) {
            case 0 -> change.addVoter(some);
            case 1 -> change.remove(some);
            case 2 -> change.demote(some);
            case 3 -> change.addVoter(some).remove(other);
            default -> change.addVoter(some).addVoter(other).joint();
          };
        })));
      }
      case 11 -> onEach.accept(id -> ignored.add(cluster.node(id).transferLeadership(some)));
      default -> {
        onEach.accept(id -> ignored.add(cluster.node(id).propose(1L)));
        cluster.advance(Duration.ofNanos(random.nextInt(3_000_000)));
      }
    }
  }

  /** Lets time pass until there is a leader with a later term, and stops at once. */
  private static void awaitElection(TestCluster<Long, Long, Counter> cluster) {
    long before = cluster.latestTermLed();
    for (int i = 0; i < 10_000 && cluster.latestTermLed() == before; i++) {
      cluster.advance(Duration.ofNanos(100_000));
    }
  }

  private static Tlc.Verdict check(String name, TraceModule module) {
    return new Tlc(name)
        .with("Recorded.tla", module.module())
        .with("QuorateTrace.cfg", module.configuration())
        .check("QuorateTrace");
  }

  @Test
  void theSpecificationAllowsAllRuns() {
    long firstSeed = Long.getLong("trace.first", 1);
    List<RecordedRun> runs = new ArrayList<>();
    LongStream.range(firstSeed, firstSeed + SEEDS).forEach(seed -> runs.add(record(seed)));
    TraceModule module = new TraceModule(runs, FIRST_VOTERS);
    Tlc.Verdict verdict = check("trace", module);
    assertThat(verdict.isClean()).as(() -> refusal(verdict, runs, firstSeed)).isTrue();
    assertThat(verdict.distinctStates())
        .as("states, one for each accepted line")
        .isEqualTo(module.statesIfAccepted());
  }

  /**
   * Changes the first value after this text in a recorded run. Checks that the specification
   * refuses the changed line.
   */
  private static void assertRefused(String name, String text, UnaryOperator<String> change) {
    RecordedRun run = record(4);
    List<String> lines = new ArrayList<>(run.lines());
    Pattern pattern = Pattern.compile(text + "([\\w\"]+)");
    int changed = IntStream.range(0, lines.size())
        .filter(line -> pattern.matcher(lines.get(line)).find())
        .findFirst()
        .orElseThrow(
            () -> new AssertionError(text + " is not in\n" + String.join("\n", run.lines())));
    String line = lines.get(changed);
    Matcher value = pattern.matcher(line);
    value.find();
    lines.set(
        changed,
        line.substring(0, value.start(1))
            + change.apply(value.group(1))
            + line.substring(value.end(1)));
    Tlc.Verdict verdict = check(
        "trace-" + name,
        new TraceModule(List.of(new RecordedRun(lines, run.servers())), FIRST_VOTERS));
    assertThat(verdict.isDeadlock()).as(verdict.text()).isTrue();
    assertThat(verdict.lastValue("at")).isEqualTo(changed + 1L);
  }

  private static String next(String number) {
    return String.valueOf(Long.parseLong(number) + 1);
  }

  @Test
  @EnabledIf("io.quorate.testing.Campaigns#areThorough")
  void refusesAnotherVote() {
    assertRefused(
        "vote",
        "follower\", term \\|-> 1, vote \\|-> (?=\"n\\d)",
        vote -> vote.equals("\"n1\"") ? "\"n2\"" : "\"n1\"");
  }

  @Test
  void refusesAnEarlyCommit() {
    assertRefused("commit", "commit\", node \\|-> \"n\\d\", index \\|-> ", TraceTest::next);
  }

  @Test
  @EnabledIf("io.quorate.testing.Campaigns#areThorough")
  void refusesAnAcknowledgementOfVolatileEntries() {
    assertRefused("ack", "\"Ack\", term \\|-> 1, match \\|-> ", TraceTest::next);
  }

  /** Describes the line that TLC refused, with the lines before it and the last state. */
  private static String refusal(Tlc.Verdict verdict, List<RecordedRun> runs, long firstSeed) {
    long number = verdict.lastValue("run");
    long at = verdict.lastValue("at");
    if (number < 1) {
      return verdict.text();
    }
    RecordedRun run = runs.get((int) number - 1);
    StringBuilder text = new StringBuilder("seed ")
        .append(firstSeed + number - 1)
        .append(", line ")
        .append(at)
        .append(' ')
        .append(verdict.violated());
    for (int line = Math.max(1, (int) at - 8); line <= Math.min(at, run.size()); line++) {
      text.append('\n').append(line).append(' ').append(run.line(line));
    }
    int last = verdict.text().lastIndexOf("State ");
    return text.append('\n').append(verdict.text().substring(Math.max(0, last))).toString();
  }
}
