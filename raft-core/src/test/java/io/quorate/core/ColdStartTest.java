// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.T;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Voters start together, with logs of random lengths and with random terms. */
class ColdStartTest {
  private static final int SEEDS = 100;

  /** Time that a message takes, together with the write before it. */
  private static final long STEP = T / 200;

  private record Outcome(long time, boolean hasLongestLog) {}

  @ParameterizedTest
  @CsvSource({"3, 1", "3, 2", "5, 1", "5, 2"})
  @DisplayName("E32: the longest log wins, about as soon as any log would without the wait")
  void longestLogWins(int voters, int terms) {
    long withWait = 0;
    long without = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Outcome outcome = elect(voters, voters, terms, 6 * T, new SplittableRandom(seed));
      assertThat(outcome.hasLongestLog()).as("seed %d", seed).isTrue();
      withWait += outcome.time();
      without += elect(voters, voters, terms, 0, new SplittableRandom(seed)).time();
    }
    assertThat(withWait / SEEDS).isLessThanOrEqualTo(without / SEEDS + T / 10);
  }

  @ParameterizedTest
  @CsvSource({"1", "2"})
  @DisplayName("E32: if one of five voters stays away, the longest log wins at the end of the wait")
  void oneAbsent(int terms) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Outcome outcome = elect(5, 4, terms, 6 * T, new SplittableRandom(seed));
      assertThat(outcome.hasLongestLog()).as("seed %d", seed).isTrue();
      assertThat(outcome.time()).as("seed %d", seed).isBetween(6 * T, 8 * T);
    }
  }

  private static Outcome elect(
      int voters, int running, int terms, long wait, SplittableRandom random) {
    List<NodeId> ids =
        IntStream.range(0, voters).mapToObj(number -> NodeId.of("n" + number)).toList();
    CoreOptions options =
        CoreOptions.defaults(T, T / 10).with(changed -> changed.restartWait = wait);
    List<RaftCore> cores = new ArrayList<>();
    for (NodeId id : ids.subList(0, running)) {
      RecoveredLog log = new RecoveredLog(
          new HardState(1 + random.nextInt(terms), id, 0),
          SnapshotMetadata.bootstrap(ClusterConfiguration.ofVoters(ids)),
          random.nextInt(1, 4),
          List.of(new EntryId(1, 1)),
          List.of());
      cores.add(new RaftCore(GroupId.FIRST, id, options, InitialState.of(log), random.split(), 0));
    }
    long longest = cores.stream().mapToLong(RaftCore::lastIndex).max().orElseThrow();
    List<Message> inFlight = new ArrayList<>();
    for (long now = 0; now < 20 * T; now += STEP) {
      for (Message message : inFlight) {
        int to = ids.indexOf(message.to());
        if (to < running) {
          cores.get(to).step(now, new Input.Received(message));
        }
      }
      inFlight.clear();
      for (RaftCore core : cores) {
        if (core.isLeader()) {
          return new Outcome(now, core.lastIndex() > longest);
        }
        core.step(now, new Input.TimePassed());
        List<Effect> effects = core.flush(now);
        inFlight.addAll(Server.sent(effects));
        inFlight.addAll(Server.sentAfterWrite(effects));
        for (Effect.Persist write : Server.only(Effect.Persist.class, effects)) {
          core.step(now, new Input.Persisted(write.sequence()));
        }
      }
    }
    throw new AssertionError("no leader");
  }
}
