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
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random programs give the same results on a live replica, a restored one, and plain collections.
 * The system property {@code depot.seeds} sets the size, and {@code depot.first} the first seed.
 */
@SuppressWarnings("JdkObsolete")
class TransactionTest {
  private static final int SEEDS = Boolean.getBoolean("quorate.thorough") ? 300 : 6;

  static IntStream seeds() {
    int first = Integer.getInteger("depot.first", 0);
    return IntStream.range(first, first + Integer.getInteger("depot.seeds", SEEDS));
  }

  static IntStream halfOfTheSeeds() {
    return seeds().filter(seed -> seed % 2 == 0);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCommandIsATransactionAndLeavesWhatARestoreWould(int seed) throws IOException {
    Random random = new Random(seed);
    var live = new BareReplica<>(Depot.SERVICE).withoutStrictChecks();
    var restored = new BareReplica<>(Depot.SERVICE).withoutStrictChecks();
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

  /** The model shares what the programs share, and fails only what a restore would change. */
  @ParameterizedTest
  @MethodSource("halfOfTheSeeds")
  void withStrictChecksACallGivesTheResultOfPlainObjectsOrFails(int seed) throws IOException {
    Random random = new Random(seed);
    var live = new BareReplica<>(Depot.SERVICE);
    var restored = new BareReplica<>(Depot.SERVICE);
    var model = new PlainReplica(Rules.CURRENT);
    model.keepsSharing = true;
    for (int i = 0; i < 200; i++) {
      String where = "seed " + seed + ", command " + i;
      boolean hasRung = model.ringsAfter(20);
      assertThat(List.of(ringsAfter(live), ringsAfter(restored))).as(where).containsOnly(hasRung);

      Depot.Run command = Depot.Run.drawAny(random);
      Attempt plain = model.attempt(depot -> command.apply(depot, model.context()));
      String outcome = live.outcomeOf(command);
      assertThat(restored.outcomeOf(command)).as(where).isEqualTo(outcome);
      boolean isVerdict = outcome.startsWith("failed: a ");
      if (isVerdict) {
        assertThat(plain.hasChangedShared || !plain.isRestorable)
            .as(where + outcome)
            .isTrue();
      } else {
        assertThat(outcome).as(where).isEqualTo(plain.outcome);
        assertThat(plain.isRestorable)
            .as("%s leaves %s", where, model.state.yard)
            .isTrue();
      }
      model.end(plain, !isVerdict && plain.hasReturned());

      restored.restoreFrom(live);
      for (var replica : List.of(live, restored)) {
        assertThat(replica.ask(new Depot.Look(random.nextBoolean())))
            .as(where)
            .isEqualTo('"' + model.state.toString() + '"');
      }
      assertThat(live.machine.digest()).as(where).isEqualTo(restored.machine.digest());
    }
  }

  /** Returns false if a timer fails. */
  private static boolean ringsAfter(BareReplica<Depot> replica) {
    try {
      replica.after(20);
      return true;
    } catch (RuntimeException | StackOverflowError _) {
      return false;
    }
  }

  /** What a call has done to plain objects. */
  private record Attempt(
      Depot before, String outcome, boolean hasChangedShared, boolean isRestorable) {
    boolean hasReturned() {
      return outcome.startsWith("\"");
    }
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
    boolean keepsSharing;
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

    /** Returns false if a timer must fail. */
    boolean ringsAfter(long millis) {
      time = time.plusMillis(millis);
      boolean isKept = true;
      while (isKept && !state.alarms.isEmpty() && !state.alarms.firstKey().isAfter(time)) {
        Attempt ring = attempt(depot -> {
          depot.ring(time);
          return "";
        });
        isKept = ring.hasReturned() && ring.isRestorable && !ring.hasChangedShared;
        end(ring, isKept);
      }
      return isKept;
    }

    CommandContext context() {
      return CommandContext.of(0, time, 1);
    }

    Attempt attempt(Function<Depot, String> call) {
      Depot before = rules == Rules.CURRENT ? copyOf(state) : state;
      List<Object> shared = state.shared();
      String content = shared.toString();
      String outcome;
      boolean isRestorable = true;
      try {
        outcome = '"' + call.apply(state) + '"';
        isRestorable = state.isRestorable();
      } catch (RuntimeException | StackOverflowError e) {
        outcome = e instanceof RefusedException ? "!" + e.getMessage() : "failed: " + e.getClass();
      }
      return new Attempt(before, outcome, !content.equals(shared.toString()), isRestorable);
    }

    void end(Attempt attempt, boolean isKept) {
      state = isKept ? state : attempt.before;
      keep();
    }

    private void keep() {
      state = rules == Rules.CURRENT ? copyOf(state) : state;
    }

    String apply(Depot.Run command) {
      Attempt attempt = attempt(depot -> command.apply(depot, context()));
      end(attempt, attempt.hasReturned());
      return attempt.outcome;
    }

    private Depot copyOf(Depot depot) {
      Depot copy = (Depot) new DeepCopy(keepsSharing).of(depot);
      copy.index();
      return copy;
    }
  }
}
