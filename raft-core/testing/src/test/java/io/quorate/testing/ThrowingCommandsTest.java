// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.StateMachine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The tools fail a state machine that throws after a change, and none that throws before. These
 * state machines have neither a digest nor snapshots, and their results show nothing.
 */
@NullMarked
@Tag("slow")
class ThrowingCommandsTest {
  private static final String SETTINGS = """
      settings seed=1 voters=3 chaosMillis=3000 electionMillis=100 heartbeatMillis=25 \
      requestMillis=1000 leases=false drift=0.1 timers=true preVote=true stickiness=true \
      checkQuorum=true maxInflightAppends=8 maxApplyBytes=1000 maxPendingBytes=1048576 \
      maxBatchBytes=1000 maxInflightBytes=10000 cacheBytes=1048576 snapshotEvery=0 trailing=6 \
      keep=1 chunkBytes=65536 designated=false diskMicros=100 applyMicros=1 snapshotMicros=100 \
      durableState=false keys=3 maxApplyStallMillis=1000 stayDown=- groups=0 seeded=false \
      witness=false clientSessions=2 features=database-outages,idempotency-keys,long-trouble
      """;

  /** Refuses negative numbers. Only its scratch fields see them. */
  private static class Correct implements StateMachine<Long, Boolean> {
    final Set<Long> numbers = new HashSet<>();
    final List<Long> staged = new ArrayList<>();
    final StringBuilder reason = new StringBuilder();

    @SuppressWarnings("UnusedVariable") // Only the tools look at it.
    long total;

    @Override
    public Boolean apply(Entry<Long> entry) {
      staged.clear();
      staged.add(entry.command());
      if (entry.command() < 0) {
        reason.setLength(0);
        throw new IllegalArgumentException(reason.append(entry.command()).toString());
      }
      numbers.addAll(staged);
      total += entry.command();
      return true;
    }
  }

  private static final class AddsFirst extends Correct {
    @Override
    public Boolean apply(Entry<Long> entry) {
      numbers.add(entry.command());
      return super.apply(entry);
    }
  }

  private static final class CountsFirst extends Correct {
    @Override
    public Boolean apply(Entry<Long> entry) {
      total++;
      return super.apply(entry);
    }
  }

  /** Clients whose commands lie between a negative number and a bound. */
  private record Numbers(Supplier<Correct> machines, long bound)
      implements Workload<Long, Boolean, Correct> {
    @Override
    public Correct stateMachine() {
      return machines.get();
    }

    @Override
    public Codec<Long> codec() {
      return Codec.int64();
    }

    @Override
    public Long command(RandomGenerator random, long number) {
      return random.nextLong(-10, bound);
    }
  }

  private static List<String> check(Supplier<Correct> machines, long... accepted) {
    try (var cluster = TestCluster.start(3, 42, machines, Codec.int64())) {
      for (long command : accepted) {
        cluster.propose(command);
      }
      assertThatThrownBy(() -> cluster.propose(-1L)).isInstanceOf(CommandFailedException.class);
      return cluster.checkStateMachine();
    }
  }

  @Test
  void checkFindsAChangeByTheLastCommand() {
    assertThatThrownBy(() -> check(AddsFirst::new, 1))
        .hasMessageContaining("(-1) changes the state before it throws: numbers");
  }

  @Test
  void checkFindsAChangeByTheOnlyCommand() {
    assertThatThrownBy(() -> check(CountsFirst::new))
        .hasMessageContaining("(-1) changes the state before it throws: total");
  }

  @Test
  void checkOnlyNotesScratchFields() {
    assertThat(check(Correct::new, 1)).anyMatch(note -> note.startsWith("Correct.staged differs"));
    assertThat(check(Correct::new)).anyMatch(note -> note.startsWith("Correct.reason differs"));
  }

  @Test
  void simulationFindsAChange() {
    assertThat(Simulation.of(new Numbers(AddsFirst::new, 30)).replay(SETTINGS).failures())
        .singleElement()
        .satisfies(failure -> {
          assertThat(failure.property()).isEqualTo("I5");
          assertThat(failure.what()).contains("changes the state before it throws: numbers");
        });
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 10})
  void noDrillNeedsACommandThatSucceeds(long bound) {
    Simulation.of(new Numbers(Correct::new, bound)).replay(SETTINGS).requireNoFailures();
  }

  @Test
  void anOperatorMayHaveToDecideManyCommands() {
    String plan =
        SETTINGS.replace("witness=false", "witness=true").replace("Down=-", "Down=n2") + """
        1000.000ms transfer target=n1
        2000.000ms crash server=n2 keep=1.0
        2001.000ms overload to=n1 commands=15
        """;
    Simulation.of(new Numbers(Correct::new, 0)).replay(plan).requireNoFailures();
  }
}
