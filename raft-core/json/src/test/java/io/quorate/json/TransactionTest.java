// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.hook.Rules;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random programs give the same results on a live replica, a restored one, and plain collections.
 */
@SuppressWarnings("JdkObsolete")
class TransactionTest {
  private static final int SEEDS = Boolean.getBoolean("quorate.thorough") ? 300 : 6;

  static IntStream seeds() {
    return IntStream.range(0, SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCommandIsATransactionAndLeavesWhatARestoreWould(int seed) throws IOException {
    Random random = new Random(seed);
    var live = new BareReplica<>(Depot.SERVICE);
    var restored = new BareReplica<>(Depot.SERVICE);
    var model = new PlainReplica(Rules.CURRENT);
    for (int i = 0; i < 200; i++) {
      Depot.Run command = Depot.Run.draw(random);
      String expected = model.after(20).apply(command);
      assertThat(live.after(20).outcomeOf(command)).as("command %d", i).isEqualTo(expected);
      assertThat(restored.after(20).outcomeOf(command)).as("command %d", i).isEqualTo(expected);
      restored.restoreFrom(live);
      for (var replica : List.of(live, restored)) {
        assertThat(replica.ask(new Depot.Look(random.nextBoolean())))
            .as("after command %d", i)
            .isEqualTo('"' + model.state.toString() + '"');
      }
      assertThat(live.machine.digest()).isEqualTo(restored.machine.digest());
    }
    assertThat(restored.machine.state().visits.keySet())
        .containsExactlyElementsOf(live.machine.state().visits.keySet());
  }

  /** An exception can change the order of a hash table, as the undo of preview 9 does. */
  @ParameterizedTest
  @MethodSource("seeds")
  void theRulesOfPreview9KeepRefusalsSharingAndTheOrderOfHashTables(int seed) {
    Random random = new Random(seed);
    var live = new BareReplica<>(Depot.SERVICE, Rules.PREVIEW_9);
    var failing = new BareReplica<>(Depot.SERVICE, Rules.PREVIEW_9);
    var model = new PlainReplica(Rules.PREVIEW_9);
    for (int i = 0; i < 200; i++) {
      Depot.Run command = Depot.Run.draw(random);
      String outcome = failing.after(20).outcomeOf(command);
      live.after(20);
      model.after(20);
      if (!outcome.startsWith("failed")) {
        assertThat(live.outcomeOf(command)).as("command %d", i).isEqualTo(model.apply(command));
      }
      assertThat(live.ask(new Depot.Look(false)))
          .as("after command %d", i)
          .isEqualTo('"' + model.state.toString() + '"');
      assertThat(failing.machine.digest())
          .as("after command %d", i)
          .isEqualTo(live.machine.digest());
    }
  }

  /** A depot of the JDK's own collections. Under the current rules, deep copies do all the work. */
  private static final class PlainReplica {
    private final Rules rules;
    private Instant time = BareReplica.START;
    Depot state = new Depot();

    PlainReplica(Rules rules) {
      this.rules = rules;
      state.batches = new LinkedList<>();
      state.closed = new LinkedHashMap<>();
      state.index();
      keep();
    }

    PlainReplica after(long millis) {
      time = time.plusMillis(millis);
      while (!state.alarms.isEmpty() && !state.alarms.firstKey().isAfter(time)) {
        state.ring(time);
        keep();
      }
      return this;
    }

    private void keep() {
      state = rules == Rules.CURRENT ? copyOf(state) : state;
    }

    String apply(Depot.Run command) {
      Depot before = rules == Rules.CURRENT ? copyOf(state) : state;
      try {
        String result = command.apply(state, CommandContext.of(0, time, 1));
        keep();
        return '"' + result + '"';
      } catch (RuntimeException e) {
        state = before;
        return e instanceof RefusedException ? "!" + e.getMessage() : "failed: " + e.getClass();
      }
    }

    private static Depot copyOf(Depot depot) {
      Depot copy = (Depot) DeepCopy.of(depot);
      copy.index();
      return copy;
    }
  }
}
