// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CommandFailedException;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.json.Troubles.Note;
import io.quorate.json.Troubles.Release;
import io.quorate.json.Troubles.Repair;
import io.quorate.json.Troubles.Take;
import io.quorate.json.Troubles.Trouble;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random commands and timers fail on all servers or on some, while servers crash, lose their
 * network, and change their releases and stacks. The properties {@code quorate.failures.first} and
 * {@code quorate.failures.seeds} choose other seeds.
 */
@Tag("slow")
class FailureSimulationTest {
  private static final int STEPS = 120;
  private static final List<Trouble> OF_COMMANDS = List.of(
      Trouble.NONE,
      Trouble.EXCEPTION,
      Trouble.ERROR,
      Trouble.ENDLESS,
      Trouble.DEEP,
      Trouble.STRICT);

  static LongStream seeds() {
    long first = Long.getLong("quorate.failures.first", 1);
    return LongStream.range(first, first + Long.getLong("quorate.failures.seeds", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noServerStopsOrDiffersAndNoAcknowledgedCommandIsLost(long seed) {
    new Run(seed).run();
  }

  private static final class Run {
    final SplittableRandom random;
    final Troubles troubles;

    /**
     * Whether some servers get the corrected release early. The others then stop at a timer that
     * counts as applied, and a majority can take back a timer that a lost leader has applied.
     */
    final boolean isRollout;

    final Set<NodeId> down = new LinkedHashSet<>();
    final Map<Integer, Integer> results = new HashMap<>();
    final Set<Integer> failed = new HashSet<>();
    final Set<Integer> sound = new HashSet<>();
    int lastId;

    Run(long seed) {
      random = new SplittableRandom(seed);
      isRollout = seed % 4 == 0;
      SnapshotPolicy snapshots = random.nextBoolean()
          ? SnapshotPolicy.DEFAULT
          : SnapshotPolicy.builder()
              .everyEntries(5 + random.nextInt(20))
              .trailingEntries(random.nextInt(10))
              .build();
      RaftConfig config = RaftConfig.builder().snapshots(snapshots).build();
      troubles = new Troubles(pick(List.of(1, 3, 3, 3, 5)), seed, config, release());
    }

    <T> T pick(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }

    Release release() {
      return new Release(
          random.nextInt(3) > 0, random.nextInt(3) > 0, isRollout && random.nextInt(3) == 0);
    }

    List<NodeId> running() {
      return troubles.cluster.servers().stream()
          .filter(id -> !down.contains(id))
          .toList();
    }

    void run() {
      try (var cluster = troubles.cluster) {
        cluster.settle();
        for (int step = 0; step < STEPS; step++) {
          for (int left = random.nextInt(4); left > 0 && !running().isEmpty(); left--) {
            send();
          }
          // Most faults strike within the few milliseconds of a vote.
          cluster.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 12 : 700)));
          disturb();
          running().forEach(this::replaceIfStopped);
        }
        cluster.heal();
        down.forEach(id -> troubles.start(id, release()));
        down.clear();
        for (int left = 10; left > 0; left--) {
          cluster.advance(Duration.ofSeconds(2));
          running().forEach(this::replaceIfStopped);
        }
        if (isRollout) {
          troubles.restart(running(), Release.CORRECTED);
          cluster.advance(Duration.ofSeconds(5));
          running().forEach(this::replaceIfStopped);
        }
        troubles.call(new Repair(++lastId));
        cluster.skip(Duration.ofSeconds(2));
        cluster.runUntil(
            () -> cluster.stateMachine(running().getFirst()).state().leases.isEmpty());
        List<Integer> history = troubles.history();
        check(history);

        troubles.restart(running(), Release.CORRECTED);
        assertThat(troubles.history()).as("the replay of a corrected release").isEqualTo(history);
      }
    }

    void send() {
      int id = ++lastId;
      Troubles.Command command = switch (random.nextInt(10)) {
        case 0 -> new Repair(id);
        case 1, 2 -> new Take(id, 1 + random.nextInt(3) * 5, Trouble.NONE);
        case 3, 4 -> new Take(id, 1 + random.nextInt(3) * 5, pick(List.of(Trouble.values())));
        default -> new Note(id, pick(OF_COMMANDS));
      };
      if (!(command instanceof Note note) || note.trouble() == Trouble.NONE) {
        sound.add(id);
      }
      var _ = troubles.caller(pick(running())).call(command).whenComplete((result, failure) -> {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null) {
          results.put(id, result);
        } else if (cause instanceof CommandFailedException) {
          failed.add(id);
        }
      });
    }

    void disturb() {
      NodeId victim = pick(troubles.cluster.servers());
      switch (random.nextInt(24)) {
        case 0, 1 -> {
          if (down.add(victim)) {
            troubles.cluster.crash(victim);
          }
        }
        case 2 -> troubles.cluster.isolate(victim);
        case 3 -> troubles.restart(running(), release());
        case 4, 5, 6 -> troubles.cluster.heal();
        case 7, 8, 9, 10, 11 -> {
          down.forEach(id -> troubles.start(id, release()));
          down.clear();
        }
        default -> {}
      }
    }

    void replaceIfStopped(NodeId id) {
      String reason = troubles.cluster.node(id).status().stopReason();
      if (reason != null) {
        assertThat(isRollout).as("%s stops: %s", id, reason).isTrue();
        troubles.restart(List.of(id), Release.CORRECTED);
      }
    }

    void check(List<Integer> history) {
      assertThat(history).doesNotHaveDuplicates().containsAll(results.keySet());
      assertThat(failed).noneMatch(history::contains).noneMatch(sound::contains);
      if (!isRollout) {
        results.forEach((id, result) -> assertThat(result)
            .as("the result of command %d", id)
            .isEqualTo(history.subList(0, history.indexOf(id) + 1).hashCode()));
      }
    }
  }
}
