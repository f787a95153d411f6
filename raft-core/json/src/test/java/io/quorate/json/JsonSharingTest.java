// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.json.SharedStates.Data;
import io.quorate.json.SharedStates.Maybe;
import io.quorate.json.SharedStates.Part;
import io.quorate.json.SharedStates.Row;
import io.quorate.json.SharedStates.Verdict;
import io.quorate.json.format.CheckedSnapshots;
import io.quorate.json.format.StoredJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Shared values are stored with a warning, and other sharing is refused. */
class JsonSharingTest {
  private static final int SEEDS = Integer.getInteger("json.seeds", 300);

  private final StoredJson<Part> json = StoredJson.of(Part.class);
  private final Codec<Part> codec = json.codec();

  @Test
  void eachDrawnStateGetsTheVerdictOfTheRule() {
    Map<Verdict, Integer> seen = new EnumMap<>(Verdict.class);
    for (int seed = 0; seed < SEEDS; seed++) {
      Part state = new SharedStates(seed).draw(2 + seed % 5);
      Verdict expected = SharedStates.judge(state);
      seen.merge(expected, 1, Integer::sum);
      assertThat(verdict(state, JsonSharing.WARN)).as("seed %d", seed).isEqualTo(expected);
      assertThat(verdict(state, JsonSharing.ALLOW)).as("seed %d", seed).isEqualTo(Verdict.SILENT);
      assertThat(verdict(state, JsonSharing.REFUSE))
          .as("seed %d", seed)
          .isEqualTo(expected == Verdict.SILENT ? Verdict.SILENT : Verdict.REFUSED);
    }
    assertThat(seen).hasSize(3).allSatisfy((_, n) -> assertThat(n).isGreaterThan(SEEDS / 20));
  }

  private Verdict verdict(Part state, JsonSharing sharing) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<String> warnings;
    try {
      warnings = Log.warningsOf(JsonStateMachine.class, () -> {
        try {
          new CheckedSnapshots<>(json, sharing, "Machine").capture(state, true).writeTo(out);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("comes back as two objects");
      assertThat(out.size()).isZero();
      return Verdict.REFUSED;
    }
    assertThat(out.size()).isEqualTo(codec.encode(state).size()); // The codec sorts hash tables.
    assertThat(json.digest(codec.decode(codec.encode(state)))).isEqualTo(json.digest(state));
    assertThat(warnings).allMatch(line -> line.contains(" at state.") && !line.contains("secret"));
    return warnings.isEmpty() ? Verdict.SILENT : Verdict.WARNED;
  }

  @Test
  void aDataClassSharesItsPropertiesWithItsCopy() {
    Data original = new Data().copy(new ArrayList<>());
    Data copy = original.copy(original.component1());
    assertThat(verdict(new Row(List.of(original, copy)), JsonSharing.WARN))
        .isEqualTo(Verdict.WARNED);
    assertThat(
            verdict(new Row(List.of(original, copy, new Row(copy.component1()))), JsonSharing.WARN))
        .isEqualTo(Verdict.REFUSED);
  }

  @SuppressWarnings("UnusedVariable")
  static class Plain {
    private long value;
  }

  static final class Cached extends Plain {
    private transient int hash;

    int hash() {
      hash = 1;
      return hash;
    }
  }

  @SuppressWarnings("UnusedVariable")
  static final class AssignedByLambda {
    private long value;

    Runnable reset() {
      return () -> value = 0;
    }
  }

  @SuppressWarnings("UnusedVariable")
  static final class AssignedByNeighbour {
    private long value;
  }

  static final class Neighbour {
    Neighbour(AssignedByNeighbour other) {
      other.value++;
    }
  }

  @SuppressWarnings("UnusedVariable")
  static class Counting {
    private long value;

    void count() {
      value++;
    }
  }

  static final class Inheriting extends Counting {}

  static final class Open {
    long value;
  }

  static final class State {
    List<Plain> plain;
    List<Cached> cached;
    List<AssignedByLambda> byLambda;
    List<AssignedByNeighbour> byNeighbour;
    List<Inheriting> inheriting;
    List<Open> open;
    List<Part> parts;
    List<Part> more;
  }

  private static Machine<State> machine(JsonSharing sharing, Consumer<State> change) {
    Machine<State> machine = new Machine<>(new State(), sharing) {};
    change.accept(machine.state());
    return machine;
  }

  private static <T> List<T> twice(T value) {
    return List.of(value, value);
  }

  @Test
  void aClassIsAValueUnlessSomethingCanAssignAStoredField() {
    Machine<State> values = machine(JsonSharing.WARN, s -> {
      s.plain = twice(new Plain());
      s.cached = twice(new Cached());
    });
    assertThat(values.warningsOfSnapshot()).hasSize(2);
    List<Consumer<State>> others = List.of(
        s -> s.byLambda = twice(new AssignedByLambda()),
        s -> s.byNeighbour = twice(new AssignedByNeighbour()),
        s -> s.inheriting = twice(new Inheriting()),
        s -> s.open = twice(new Open()));
    for (Consumer<State> change : others) {
      assertThatThrownBy(machine(JsonSharing.WARN, change)::save)
          .hasMessageContainingAll("two objects", "JsonSharing.ALLOW");
    }
  }

  @Test
  void theWarningsNameEachPathOnceAndAreBounded() {
    Row shared = new Row(new ArrayList<>());
    Machine<State> machine =
        machine(JsonSharing.WARN, s -> s.parts = Collections.nCopies(50, shared));
    assertThat(machine.warningsOfSnapshot())
        .singleElement()
        .asString()
        .contains(" state.parts[*].parts,");
    assertThat(machine.warningsOfSnapshot()).isEmpty();

    Part chain = shared;
    for (int i = 0; i < 30; i++) {
      chain = new Row(List.of(shared, new Maybe(Optional.of(chain))));
    }
    machine.state().more = List.of(chain);
    assertThat(machine.warningsOfSnapshot()).hasSize(9);
    assertThat(machine.warningsOfSnapshot()).isEmpty();
  }

  @Test
  void viewsNeedThePermissionForAllSharing() {
    List<Consumer<State>> views = List.of(
        s -> {
          s.parts = new ArrayList<>(List.of(new Data()));
          s.more = s.parts.subList(0, 1);
        },
        s -> {
          s.parts = new ArrayList<>();
          s.more = Collections.unmodifiableList(s.parts);
        },
        s -> {
          s.more = new ArrayList<>();
          s.parts = Collections.unmodifiableList(s.more);
        });
    for (Consumer<State> view : views) {
      assertThatThrownBy(machine(JsonSharing.WARN, view)::save).hasMessageContaining("state.more");
      assertThat(machine(JsonSharing.ALLOW, view).warningsOfSnapshot()).isEmpty();
    }
  }

  @Test
  void aCycleIsRefusedWhateverTheApplicationAllows() {
    for (JsonSharing sharing : JsonSharing.values()) {
      Row row = new Row(new ArrayList<>());
      row.parts().add(row);
      assertThatThrownBy(machine(sharing, s -> s.parts = twice(row))::save)
          .isInstanceOf(IllegalStateException.class);
    }
  }

  record Price(long cents, String currency) {
    Price {
      cents++;
    }
  }

  record Offer(List<Price> prices) {}

  record Offers(List<Offer> all) {}

  @Test
  void aSharedValueMustStillComeBackUnchanged() {
    Machine<Offers> machine = new Machine<>(new Offers(new ArrayList<>()), JsonSharing.ALLOW) {};
    machine.state().all.addAll(twice(new Offer(new ArrayList<>(List.of(new Price(1, "EUR"))))));
    assertThatThrownBy(machine::save).hasMessageContaining("state.all[*].prices[*].cents");
  }
}
