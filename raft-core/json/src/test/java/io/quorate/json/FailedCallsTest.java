// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.RaftConfig;
import io.quorate.json.Troubles.History;
import io.quorate.json.Troubles.Note;
import io.quorate.json.Troubles.Release;
import io.quorate.json.Troubles.Repair;
import io.quorate.json.Troubles.Take;
import io.quorate.json.Troubles.Trouble;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.StackSize;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Errors, strict checks and failed timers fail only their own call, on all servers alike. */
class FailedCallsTest {
  static final class Names {
    List<String> all = new ArrayList<>();
  }

  sealed interface Command extends TypedCommand<Names, Integer> {}

  sealed interface Question extends TypedQuery<Names, Integer> {}

  record Size() implements Question {
    @Override
    public Integer answer(Names names) {
      return names.all.size();
    }
  }

  record Add(String name) implements Command {
    @Override
    public Integer apply(Names names, CommandContext context) {
      names.all.add(name);
      return switch (name) {
        case "regex" -> "a".repeat(200_000).matches("(\\w|-)+") ? 1 : 0;
        case "array" -> new ArrayList<>(Integer.MAX_VALUE).size();
        case "string" -> name.repeat(Integer.MAX_VALUE).length();
        case "heap" -> throw new OutOfMemoryError("Java heap space");
        case "internal" -> throw new InternalError();
        case "linkage" -> throw new NoClassDefFoundError();
        default -> names.all.size();
      };
    }
  }

  /** Needs more than the usual stack, because each frame takes at least 16 bytes. */
  record Recurse() implements Command {
    static final AtomicInteger DEPTH = new AtomicInteger();

    @Override
    public Integer apply(Names names, CommandContext context) {
      names.all.add("deep");
      return depth(DEPTH.get());
    }

    private static int depth(int left) {
      return left == 0 ? 0 : 1 + depth(left - 1);
    }
  }

  private static final TypedService<Names> NAMES =
      TypedService.of(Names::new, Command.class, Question.class);

  private static Troubles start(int size, Release release) {
    return new Troubles(size, 1, RaftConfig.DEFAULT, release);
  }

  private static List<NodeId> followers(Troubles troubles) {
    NodeId leader = troubles.cluster.leader();
    return troubles.cluster.servers().stream().filter(id -> !id.equals(leader)).toList();
  }

  private static List<String> findings(Troubles troubles, NodeId id) {
    return troubles.cluster.node(id).health().findings().stream()
        .map(finding -> finding.kind() + ": " + finding.problem())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"regex", "array", "string"})
  void anErrorOfTheInputFailsOnlyItsCommand(String name) {
    try (var cluster = TypedTests.start(3, 1, NAMES)) {
      assertThatThrownBy(() -> cluster.propose(new Add(name)))
          .isInstanceOf(CommandFailedException.class)
          .hasCauseInstanceOf(VirtualMachineError.class);
      cluster.servers().forEach(cluster::crash);
      cluster.servers().forEach(cluster::restart);

      assertThat(cluster.await(TypedTests.caller(cluster).call(new Add("ann")))).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"heap", "internal", "linkage"})
  void anErrorOfTheServerStopsIt(String name) {
    try (var cluster = TypedTests.start(1, 1, NAMES)) {
      var node = cluster.node(cluster.leader());
      var _ = node.propose(new Add(name));
      cluster.advance(ofSeconds(1));

      assertThat(node.status().stopReason()).contains("the state machine failed at index");
    }
  }

  @Test
  void aReplayGetsTheStackThatAnAcknowledgedCommandNeeds() {
    try (var cluster = TypedTests.start(1, 1, NAMES)) {
      Recurse.DEPTH.set(1);
      cluster.propose(new Recurse());
      Recurse.DEPTH.set((int) (StackSize.OF_STATE_MACHINES / 16));
      cluster.servers().forEach(cluster::crash);
      cluster.servers().forEach(cluster::restart);

      assertThat(cluster.await(TypedTests.caller(cluster).query(new Size()))).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STRICT", "DEEP"})
  void aNewClusterFailsItsFirstCommandAlsoWithOneServerDown(Trouble trouble) {
    Troubles troubles = start(3, Release.USUAL);
    try (var cluster = troubles.cluster) {
      List<NodeId> followers = followers(troubles);
      cluster.crash(followers.getFirst());

      assertThatThrownBy(
              () -> cluster.await(troubles.caller(followers.getLast()).call(new Note(1, trouble))))
          .isInstanceOf(CommandFailedException.class);
      cluster.restart(followers.getFirst());
      assertThat(troubles.history()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STRICT", "DEEP"})
  void aSecondUpgradeKeepsWhatWasAcknowledgedAfterARollback(Trouble trouble) {
    for (int size : List.of(1, 3)) {
      Troubles troubles = start(size, Release.USUAL);
      try (var cluster = troubles.cluster) {
        troubles.call(new Note(1, Trouble.NONE));
        troubles.restart(cluster.servers(), Release.LENIENT);
        troubles.call(new Note(2, trouble));
        troubles.restart(cluster.servers(), Release.USUAL);
        var waiting = troubles.caller(cluster.servers().getFirst()).call(new Note(3, trouble));

        assertThatThrownBy(() -> cluster.await(waiting)).isInstanceOf(CommandFailedException.class);
        assertThat(troubles.history()).containsExactly(1, 2);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STRICT", "DEEP"})
  void aMajorityKeepsWhatALostLeaderHasAcknowledged(Trouble trouble) {
    Troubles troubles = start(3, Release.LENIENT);
    try (var cluster = troubles.cluster) {
      NodeId leader = cluster.leader();
      followers(troubles).forEach(id -> {
        troubles.restart(List.of(id), Release.USUAL);
        cluster.settle();
      });
      troubles.call(new Note(1, trouble));
      cluster.crash(leader);
      troubles.call(new Note(2, Trouble.NONE));
      cluster.restart(leader);

      assertThat(troubles.history()).containsExactly(1, 2);
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"NONE"},
      mode = EnumSource.Mode.EXCLUDE)
  void aFailedTimerIsRolledBackUntilACommandCorrectsItsRecord(Trouble trouble) {
    Troubles troubles = start(3, Release.USUAL);
    try (var cluster = troubles.cluster) {
      troubles.call(new Take(1, 1000, Trouble.NONE));
      troubles.call(new Take(2, 1000, trouble));
      cluster.advance(ofSeconds(5));
      troubles.call(new Note(3, Trouble.NONE));

      for (NodeId id : cluster.servers()) {
        assertThat(cluster.await(troubles.caller(id).query(new History())))
            .containsExactlyInAnyOrder(1, 2, -1, 3);
        assertThat(findings(troubles, id))
            .singleElement()
            .asString()
            .matches("timer-failing: .*(Exception|Error).*");
      }
      troubles.call(new Repair(4));
      cluster.advance(ofSeconds(5));
      List<Integer> history = troubles.history();
      assertThat(history).endsWith(3, 4, -2);
      assertThat(findings(troubles, cluster.leader())).isEmpty();

      troubles.restart(cluster.servers(), new Release(false, false, true));
      assertThat(troubles.history()).isEqualTo(history);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "EXCEPTION", "STRICT"})
  void theCommandAfterAFailedTimerHasItsOwnOutcome(Trouble trouble) {
    Troubles troubles = start(3, Release.USUAL);
    try (var cluster = troubles.cluster) {
      Caller<Troubles.State> caller = troubles.caller(cluster.leader());
      cluster.settle();
      var _ = caller.call(new Take(1, 1, Trouble.BUG_IN_DEADLINE));
      var next = caller.call(new Note(2, trouble));
      cluster.runUntil(next::isDone);
      troubles.restart(cluster.servers(), Release.CORRECTED);
      cluster.advance(ofSeconds(5));

      assertThat(next.isCompletedExceptionally()).isEqualTo(trouble != Trouble.NONE);
      assertThat(troubles.history())
          .isEqualTo(trouble == Trouble.NONE ? List.of(1, 2, -1) : List.of(1, -1));
    }
  }

  @Test
  void aTimerThatKeepsFailingAddsTwoEntriesAMinuteAlsoAfterASnapshot() {
    Troubles troubles = start(1, Release.USUAL);
    try (var cluster = troubles.cluster) {
      troubles.call(new Take(1, 1, Trouble.BUG));
      cluster.advance(ofMinutes(2));
      var _ = cluster.await(cluster.node(cluster.leader()).snapshot());
      troubles.restart(cluster.servers(), Release.USUAL);
      cluster.settle();
      long before = cluster.node(cluster.leader()).status().lastIndex();
      cluster.advance(ofMinutes(5));

      assertThat(cluster.node(cluster.leader()).status().lastIndex() - before).isEqualTo(10);
    }
  }

  @Test
  void aCorrectedFollowerFollowsTheMajority() {
    Troubles troubles = start(3, Release.USUAL);
    try (var cluster = troubles.cluster) {
      troubles.restart(followers(troubles).subList(0, 1), Release.CORRECTED);
      troubles.call(new Take(1, 1, Trouble.BUG));
      cluster.advance(ofSeconds(5));

      assertThat(troubles.history()).containsExactly(1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BUG", "BUG_IN_DEADLINE"})
  void theLogBlamesTheTimerAndNotTheEntry(Trouble trouble) {
    List<String> lines = new ArrayList<>();
    SafeLogger.redirect(lines::add, () -> {
      Troubles troubles = start(1, Release.USUAL);
      try (var cluster = troubles.cluster) {
        troubles.call(new Take(1, 1, trouble));
        cluster.advance(ofSeconds(1));
      }
    });

    String deadline = trouble == Trouble.BUG ? " with the deadline \\S+Z" : "";
    assertThat(lines)
        .noneMatch(line -> line.contains("has failed on entry"))
        .anyMatch(line -> line.matches("ERROR n1: a timer" + deadline
            + " has failed before entry \\d+, and was rolled back: .+"));
  }
}
