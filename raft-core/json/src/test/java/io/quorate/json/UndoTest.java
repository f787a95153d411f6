// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static io.quorate.json.Club.Step.ANNOUNCE;
import static io.quorate.json.Club.Step.SCORE;
import static io.quorate.json.Club.Step.THROW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.fixtures.Await;
import io.quorate.json.Club.Everything;
import io.quorate.json.Club.Grow;
import io.quorate.json.Club.Names;
import io.quorate.json.Club.Steps;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits and the costs of the undo. {@link UndoProperties} has the promise itself. */
class UndoTest {
  /** The number of states that were set up, which tells how often the undo has made a copy. */
  private final AtomicInteger copies = new AtomicInteger();

  private final BareReplica<Club> club = new BareReplica<>(Club.SERVICE.withSetup(state -> {
    copies.incrementAndGet();
    Club.SERVICE.settings.setup.accept(state);
  }));

  private void assertUndone(Steps command) {
    String before = club.after(1).ask(new Everything());
    assertThat(club.apply(command)).isEmpty();
    assertThat(club.ask(new Everything())).isEqualTo(before);
  }

  /** Repeats a command until its line is in the log, which takes one line of a kind a second. */
  private static void assertLogs(BareReplica<Club> replica, Steps command, String text) {
    Await.until(() -> Log.of(() -> replica.after(1).apply(command)).contains(text));
  }

  private void grow(int bytes) throws IOException {
    club.after(1).apply(new Grow(bytes));
    club.machine.snapshot().close();
  }

  @Test
  void nothingIsTrustedInASmallState() throws IOException {
    grow(99_000);
    for (int i = 0; i < 10; i++) {
      assertUndone(new Steps("m" + i, THROW));
    }
    assertUndone(new Steps("ann", SCORE, THROW));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void retriesOfAHarmlessFailureMakeFewCopiesOfALargeState(int commands) throws IOException {
    grow(1_000_000);
    for (int i = 0; i < 1000; i++) {
      assertThat(club.after(1).apply(new Steps("m" + i % commands, THROW))).isEmpty();
    }
    assertThat(copies.get()).isLessThan(10);
    assertLogs(club, new Steps("m0", THROW), "this line has thrown before without a change");
  }

  @Test
  void retriesHideNoOtherCommandThatThrowsAtTheSameLine() throws IOException {
    grow(1_000_000);
    for (int i = 0; i < 100; i++) {
      assertUndone(new Steps("ann", THROW));
    }
    for (int i = 0; i < 5; i++) {
      assertUndone(new Steps("m" + i, SCORE, THROW));
    }
  }

  @Test
  void aLineThatChangesOnlyAnIndexIsNotTrusted() throws IOException {
    grow(1_000_000);
    for (int i = 0; i < 5; i++) {
      assertUndone(new Steps("ann", ANNOUNCE, THROW));
    }
  }

  @Test
  void theUndoEndsAtItsLimitAndReturnsBelowIt() throws IOException {
    grow(16_000_001);
    assertLogs(club, new Steps("ann", SCORE, THROW), "because the state has more than 16 MB");
    assertThat(club.ask(new Names())).contains("ann");
    grow(15_000_000);
    assertUndone(new Steps("bob", SCORE, THROW));
  }

  static final class Tally {
    static final AtomicInteger CALLS = new AtomicInteger();
    static final AtomicReference<Consumer<Tally>> CODE = new AtomicReference<>();

    final List<Integer> numbers = new ArrayList<>();
    final List<Tally> parts = new ArrayList<>();

    sealed interface Command extends TypedCommand<Tally, Integer> {}

    sealed interface Question extends TypedQuery<Tally, String> {}

    record Run(boolean fails) implements Command {
      @Override
      public Integer apply(Tally tally, CommandContext context) {
        CALLS.incrementAndGet();
        CODE.get().accept(tally);
        if (fails) {
          throw new UncheckedIOException(new IOException("a malformed payload"));
        }
        return 0;
      }
    }

    record Show() implements Question {
      @Override
      public String answer(Tally tally) {
        return tally.numbers + " " + tally.parts.size();
      }
    }

    static BareReplica<Tally> running(Consumer<Tally> code) {
      CODE.set(code);
      return new BareReplica<>(TypedService.of(Tally::new, Command.class, Question.class));
    }
  }

  @Test
  void aCycleIsUndone() {
    var tally = Tally.running(state -> state.parts.add(state));
    assertThat(tally.after(1).apply(new Tally.Run(true))).isEmpty();
    assertThat(tally.ask(new Tally.Show())).isEqualTo("\"[] 0\"");
  }

  @Test
  void aStateThatTheCopyDoesNotRepeatStays() {
    var tally = Tally.running(state -> state.numbers.add(Tally.CALLS.get()));
    Await.until(() -> Log.of(() -> tally.after(1).apply(new Tally.Run(true)))
        .contains("a copy of the state behaves differently"));
    assertThat(tally.ask(new Tally.Show())).doesNotContain("[]");
  }

  @Test
  void slowCommandsAreNotRepeatedWithoutEnd() {
    var tally = Tally.running(state -> {
      long end = System.nanoTime() + 2_000_000;
      while (System.nanoTime() - end < 0) {
        Thread.onSpinWait();
      }
    });
    for (int i = 0; i < 50; i++) {
      tally.after(1).apply(new Tally.Run(false));
    }
    int before = Tally.CALLS.get();
    tally.after(1).apply(new Tally.Run(true));
    assertThat(Tally.CALLS.get() - before).isLessThan(5);
  }

  @Test
  void noExceptionIsAFaultOfTheServer() {
    assertThat(club.machine.isFaultOfServer(new IOException())).isFalse();
    assertThat(club.machine.isFaultOfServer(new UncheckedIOException(new IOException())))
        .isFalse();
  }

  @Test
  void theCheckOfAStateMachineStillReportsTheChange() {
    var service = Club.SERVICE;
    var cluster = TestCluster.start(3, 1, service::newStateMachine, service.commandCodec());
    assertThatThrownBy(() -> cluster.propose(new Steps("ann", SCORE, THROW)))
        .hasMessageContaining("a bug");
    assertThatThrownBy(cluster::checkStateMachine)
        .hasMessageContaining("changes the state before it throws");
    assertThatThrownBy(cluster::close).hasMessageContaining("changes the state before it throws");
  }

  static final class Market {
    final TreeMap<String, TreeSet<Integer>> bids = new TreeMap<>();
    final List<List<Integer>> lists = new ArrayList<>();
    transient Executor pool;
    final transient StringWriter buffer = new StringWriter();

    static final AtomicReference<Consumer<Market>> CODE = new AtomicReference<>();

    sealed interface Order extends TypedCommand<Market, Integer> {}

    sealed interface Lookup extends TypedQuery<Market, String> {}

    record Act(int step) implements Order {
      @Override
      public Integer apply(Market market, CommandContext context) {
        if (step == 0) {
          CODE.get().accept(market);
          return 0;
        } else if (step == 2) {
          market.lists.add(market.lists.get(0));
        }
        throw new IllegalStateException("a bug");
      }
    }

    record Describe() implements Lookup {
      @Override
      public String answer(Market market) {
        return market.bids + " " + market.lists;
      }
    }

    static BareReplica<Market> after(Consumer<Market> setup, Consumer<Market> code) {
      CODE.set(code);
      var replica = new BareReplica<>(
          TypedService.of(Market::new, Order.class, Lookup.class).withSetup(setup));
      assertThat(replica.after(1).apply(new Act(0))).isPresent();
      return replica;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aStateThatACopyWouldChangeStays(int step) {
    var market = Market.after(state -> {}, state -> {
      state.lists.add(new ArrayList<>());
      state.bids.put("tea", new TreeSet<>(Comparator.reverseOrder()));
      state.bids.get("tea").addAll(List.of(10, 99));
    });
    assertThat(market.after(1).apply(new Market.Act(step))).isEmpty();
    assertThat(market.ask(new Market.Describe())).contains("tea=[99, 10]");
  }

  @Test
  void anObjectThatHalfACommandHasLeftInTwoPlacesIsUndone() {
    var market = Market.after(state -> {}, state -> state.lists.add(new ArrayList<>()));
    assertThat(market.after(1).apply(new Market.Act(2))).isEmpty();
    assertThat(market.ask(new Market.Describe())).isEqualTo("\"{} [[]]\"");
  }

  @Test
  void noCopyStartsThreadsOfItsOwn() {
    List<Runnable> tasks = new ArrayList<>();
    var market =
        Market.after(state -> state.pool = tasks::add, state -> state.pool.execute(() -> {}));
    assertThat(market.after(1).apply(new Market.Act(1))).isEmpty();
    assertThat(tasks).hasSize(1);
  }

  @Test
  void aPoolThatAllCopiesShareHindersNoUndo() {
    Executor shared = Runnable::run;
    var market =
        Market.after(state -> state.pool = shared, state -> state.lists.add(new ArrayList<>()));
    assertThat(market.after(1).apply(new Market.Act(2))).isEmpty();
    assertThat(market.ask(new Market.Describe())).isEqualTo("\"{} [[]]\"");
  }

  @Test
  void exceptionsWhoseTraceTheJvmHasDroppedAreNotOneLine() {
    var hot = new NullPointerException();
    hot.setStackTrace(new StackTraceElement[0]);
    assertThat(TrustedLines.lineOf(Steps.class, new byte[] {1}, hot))
        .isEqualTo(TrustedLines.lineOf(Steps.class, new byte[] {1}, hot))
        .isNotEqualTo(TrustedLines.lineOf(Steps.class, new byte[] {2}, hot));
  }

  static final class Unwritable {
    static final AtomicInteger WRITES = new AtomicInteger();

    @JsonProperty
    int getBroken() {
      if (WRITES.get() >= 0) {
        WRITES.incrementAndGet();
        throw new IllegalStateException("not now");
      }
      return 0;
    }

    @JsonProperty
    void setBroken(int unused) {}

    sealed interface Change extends TypedCommand<Unwritable, Integer> {}

    sealed interface Ask extends TypedQuery<Unwritable, Integer> {}

    record Pass() implements Change, Ask {
      @Override
      public Integer apply(Unwritable state, CommandContext context) {
        return 0;
      }

      @Override
      public Integer answer(Unwritable state) {
        return 0;
      }
    }
  }

  @Test
  void anUnwritableStateIsTriedEverMoreRarely() {
    Unwritable.WRITES.set(-1);
    var replica = new BareReplica<>(
        TypedService.of(Unwritable::new, Unwritable.Change.class, Unwritable.Ask.class));
    Unwritable.WRITES.set(0);
    for (int i = 0; i < 30_000; i++) {
      replica.after(1).apply(new Unwritable.Pass());
    }
    assertThat(Unwritable.WRITES.get()).isBetween(1, 15);
  }
}
