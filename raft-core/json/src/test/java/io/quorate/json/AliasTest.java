// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.hook.Rules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kotlin.Lazy;
import kotlin.LazyKt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Objects that a program reaches in two ways, such as through the state and through an index. */
class AliasTest {
  private static final Plan BASIC = new Plan();

  /** The code of the next command, because each case needs only a few lines of it. */
  private static Consumer<Club> step;

  static final class Plan {
    long limit;
    List<String> features = new ArrayList<>();
  }

  record Team(List<String> members) {
    Team {
      members = new ArrayList<>(members);
    }
  }

  record Line(List<String> notes) {}

  static final class Club {
    TreeMap<String, Plan> plans = new TreeMap<>();
    TreeMap<String, Team> teams = new TreeMap<>();
    TreeMap<String, Long> cents = new TreeMap<>();
    Map<String, Long> points = new HashMap<>();
    List<Line> lines = List.of();
    Set<Plan> offers = new HashSet<>();
    transient Map<String, List<String>> members = new HashMap<>();
    transient Map<String, Line> lineByName = new HashMap<>();
    transient Map<String, Plan> planByName = new HashMap<>();
    transient Lazy<Map<String, Plan>> lazyPlans = LazyKt.lazy(() -> new HashMap<>(plans));
  }

  sealed interface Command extends TypedCommand<Club, Boolean> {}

  sealed interface Question extends TypedQuery<Club, Boolean> {}

  record Run() implements Command {
    @Override
    public Boolean apply(Club club, CommandContext context) {
      step.accept(club);
      return true;
    }
  }

  record Nothing() implements Question {
    @Override
    public Boolean answer(Club club) {
      return true;
    }
  }

  private static final TypedService<Club> SERVICE = TypedService.of(
          Club::new, Command.class, Question.class)
      .withSetup(
          club -> club.teams.forEach((name, team) -> club.members.put(name, team.members())));

  private static void run(BareReplica<Club> replica, Consumer<Club> code) {
    step = code;
    replica.apply(new Run());
  }

  @Test
  void anObjectFromOutsideIsStoredAsACopy() {
    var replica = new BareReplica<>(SERVICE);
    run(replica, club -> club.plans.put("ann", BASIC));
    run(replica, club -> club.plans.put("bob", BASIC));
    run(replica, club -> {
      club.plans.get("ann").limit = 5;
      club.plans.get("ann").features.add("extra");
    });
    assertThat(List.of(BASIC, replica.machine.state().plans.get("bob")))
        .allMatch(plan -> plan.limit == 0 && plan.features.isEmpty());
    assertThat(BASIC.features).isExactlyInstanceOf(ArrayList.class);
  }

  @ParameterizedTest
  @EnumSource
  void anIndexRefersToTheNewObjectThatTheStateHas(Rules rules) {
    var replica = new BareReplica<>(SERVICE, rules);
    run(
        replica,
        club -> club.planByName.put("ann", club.plans.computeIfAbsent("ann", _ -> new Plan())));
    run(replica, club -> club.planByName.get("ann").limit = 5);
    assertThat(replica.machine.state().plans.get("ann").limit).isEqualTo(5);
  }

  @ParameterizedTest
  @EnumSource
  void anIndexRefersToTheListThatAConstructorHasMade(Rules rules) throws IOException {
    var replica = new BareReplica<>(SERVICE, rules);
    run(replica, club -> {
      Team team = new Team(List.of());
      club.teams.put("red", team);
      club.members.put("red", team.members());
    });
    run(replica, club -> club.members.get("red").add("ann"));
    var restored = new BareReplica<>(SERVICE, rules);
    restored.restoreFrom(replica);
    run(restored, club -> club.members.get("red").add("bob"));
    assertThat(restored.machine.state().teams.get("red").members()).containsExactly("ann", "bob");
  }

  @ParameterizedTest
  @EnumSource
  void anIndexRefersToTheRecordInAnUnmodifiableList(Rules rules) {
    var replica = new BareReplica<>(SERVICE, rules);
    run(replica, club -> {
      club.lines = Stream.of(new Line(new ArrayList<>())).toList();
      club.lineByName.put("first", club.lines.get(0));
    });
    run(replica, club -> club.lineByName.get("first").notes().add("urgent"));
    assertThat(replica.machine.state().lines.get(0).notes()).containsExactly("urgent");
  }

  @Test
  void aSetFindsItsElementsByTheirIdentity() {
    var replica = new BareReplica<>(SERVICE);
    run(replica, club -> club.offers = new HashSet<>(List.of(new Plan())));
    run(replica, club -> club.offers.add(new Plan()));
    run(replica, club -> List.copyOf(club.offers).forEach(club.offers::remove));
    assertThat(replica.machine.state().offers).isEmpty();
  }

  @Test
  void aChangeThroughALazyIndexIsTakenBack() {
    var replica = new BareReplica<>(SERVICE);
    run(replica, club -> club.plans.put("ann", new Plan()));
    run(replica, club -> assertThat(club.lazyPlans.getValue()).hasSize(1));
    run(replica, club -> {
      club.lazyPlans.getValue().get("ann").limit = 5;
      throw new RefusedException("no");
    });
    assertThat(replica.machine.state().plans.get("ann").limit).isZero();
  }

  @ParameterizedTest
  @EnumSource
  @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // It only replaces values.
  void anEntryShowsWhatItsMapHasNow(Rules rules) {
    var replica = new BareReplica<>(SERVICE, rules);
    List<String> seen = new ArrayList<>();
    run(replica, club -> List.of(club.cents, club.points).forEach(map -> map.put("ann", 1L)));
    run(
        replica,
        club -> List.of(club.cents, club.points).forEach(map -> {
          for (Map.Entry<String, Long> entry : map.entrySet()) {
            map.merge(entry.getKey(), -3L, Long::sum);
            seen.add(entry + " " + entry.getValue() + " " + entry.equals(Map.entry("ann", -2L)));
          }
        }));
    assertThat(seen).containsExactly("ann=-2 -2 true", "ann=-2 -2 true");
  }

  static final class Fees {
    @Since(2)
    Map<String, Long> fees = new TreeMap<>();
  }

  sealed interface Charge extends TypedCommand<Fees, Boolean> {}

  sealed interface Ask extends TypedQuery<Fees, Boolean> {}

  record Both() implements Charge, Ask {
    @Override
    public Boolean apply(Fees fees, CommandContext context) {
      return true;
    }

    @Override
    public Boolean answer(Fees fees) {
      return true;
    }
  }

  @Test
  void aMarkedFieldMustStartWithACollectionThatARestoreKeeps() {
    assertThatThrownBy(TypedService.of(Fees::new, Charge.class, Ask.class)::newStateMachine)
        .hasMessageContainingAll("state.fees", "TreeMap", "Declare its exact class");
  }
}
