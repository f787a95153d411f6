// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.hook.Rules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timers that do only a part of what is due, or that stay due. */
class TypedTimerTest {
  static final class Holds {
    TreeMap<Instant, List<String>> due = new TreeMap<>();
    Set<String> ended = new HashSet<>();
    SortedSet<String> sorted = new TreeSet<>();
    long sweeps;
  }

  sealed interface Command extends TypedCommand<Holds, Integer> {}

  sealed interface Question extends TypedQuery<Holds, Integer> {}

  record Hold(int count) implements Command {
    @Override
    public Integer apply(Holds holds, CommandContext context) {
      holds.due.put(
          context.time().plusMillis(10),
          IntStream.range(0, count).mapToObj(i -> "h" + i).toList());
      return count;
    }
  }

  record Open() implements Question {
    @Override
    public Integer answer(Holds holds) {
      return holds.due.values().stream().mapToInt(List::size).sum();
    }
  }

  private static final Instant DEADLINE = BareReplica.START.plusMillis(10);

  private static BareReplica<Holds> holding(
      int count, Rules rules, BiConsumer<Holds, Instant> timer) {
    var replica = new BareReplica<>(
        TypedService.of(Holds::new, Command.class, Question.class)
            .withTimers(holds -> holds.due.isEmpty() ? null : holds.due.firstKey(), timer),
        rules);
    replica.apply(new Hold(count));
    return replica;
  }

  private static void endOne(Holds holds, Instant now) {
    List<String> first = holds.due.firstEntry().getValue();
    first.removeLast();
    holds.due.values().removeIf(List::isEmpty);
  }

  @Test
  void aTimerIsCalledUntilNothingIsDue() {
    var replica = holding(100_010, Rules.CURRENT, TypedTimerTest::endOne);
    replica.machine.onTime(DEADLINE);
    assertThat(replica.ask(new Open())).isEqualTo("0");
  }

  @Test
  void theRulesOfPreview9CallItOnce() {
    var replica = holding(3, Rules.PREVIEW_9, (holds, now) -> holds.sweeps++);
    replica.machine.onTime(DEADLINE);
    assertThat(replica.machine.state().sweeps).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimerThatMissesItsOwnDeadlineStopsNothing(boolean counts) {
    int[] calls = {0};
    var replica = holding(3, Rules.CURRENT, (holds, now) -> {
      holds.due.headMap(now).clear();
      holds.sweeps += counts ? 1 : 0;
      calls[0]++;
    });
    replica.machine.onTime(DEADLINE);
    assertThat(calls[0]).isEqualTo(counts ? 100_000 : 1);
    assertThat(replica.ask(new Open())).isEqualTo("3");
    replica.machine.onTime(DEADLINE.plusMillis(1));
    assertThat(replica.ask(new Open())).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimerThatStaysDueAndCopiesItsListEndsSoon(boolean drains) {
    int[] calls = {0};
    var replica = holding(1000, Rules.CURRENT, (holds, now) -> {
      assertThat(++calls[0]).isLessThanOrEqualTo(100);
      List<String> old = holds.due.put(DEADLINE, new ArrayList<>(holds.due.get(DEADLINE)));
      if (drains) {
        old.clear();
      }
    });
    replica.machine.onTime(DEADLINE);
    assertThat(replica.ask(new Open())).isEqualTo("1000");
  }

  @Test
  void aTimerThatCopiesAllButOneElementIsCalledUntilNothingIsDue() {
    var replica = holding(1000, Rules.CURRENT, (holds, now) -> {
      holds.due.put(DEADLINE, holds.due.get(DEADLINE).stream().skip(1).toList());
      holds.due.values().removeIf(List::isEmpty);
    });
    replica.machine.onTime(DEADLINE);
    assertThat(replica.ask(new Open())).isEqualTo("0");
  }

  @Test
  void whatATimerStoresFailsItOnlyByAStrictCheck() {
    var replica = holding(3, Rules.CURRENT, (holds, now) -> {
      holds.ended = Set.of("q", "b", "aa");
      holds.sorted = new TreeSet<>(Comparator.reverseOrder());
      holds.due.clear();
    });
    assertThatThrownBy(() -> replica.machine.onTime(DEADLINE))
        .hasMessageContainingAll("Holds.sorted", "Use the natural order")
        .isSameAs(replica.strict.failure());
    assertThat(replica.ask(new Open())).isEqualTo("3");

    replica.withoutStrictChecks().machine.onTime(DEADLINE);
    assertThat(replica.machine.state().ended)
        .isInstanceOf(LinkedHashSet.class)
        .containsExactly("aa", "b", "q");
    assertThat(replica.machine.state().sorted.comparator()).isNotNull();
    assertThat(replica.apply(new Hold(1))).isEqualTo("1");
  }
}
