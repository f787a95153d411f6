// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.json.format.typed.FormatLog;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.Rules;
import io.quorate.testing.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A queue of jobs, with one command or query for each usual mistake. */
class TypedServiceTest {
  private static final TypedService<Jobs> SERVICE =
      TypedService.of(Jobs::new, Command.class, Question.class);

  static final class Jobs {
    final List<String> waiting = new ArrayList<>();
    TreeSet<String> done = new TreeSet<>();
    final List<Ring> rings = new ArrayList<>();
  }

  sealed interface Command<R extends @Nullable Object> extends TypedCommand<Jobs, R> {}

  sealed interface Question<R> extends TypedQuery<Jobs, R> {}

  record Submit(String job) implements Command<List<String>> {
    @Override
    public void validate() {
      if (job.isEmpty()) {
        throw new IllegalArgumentException("a job needs a name");
      }
    }

    @Override
    public List<String> apply(Jobs jobs, CommandContext context) {
      jobs.waiting.add(job);
      return jobs.waiting;
    }
  }

  record Finish() implements Command<@Nullable Void> {
    @Override
    public @Nullable Void apply(Jobs jobs, CommandContext context) {
      if (jobs.waiting.isEmpty()) {
        throw new RefusedException("no job");
      }
      jobs.done.add(jobs.waiting.remove(0));
      return null;
    }
  }

  record FailLate(boolean refuses) implements Command<Long> {
    @Override
    public Long apply(Jobs jobs, CommandContext context) {
      jobs.waiting.add("late");
      throw refuses ? new RefusedException("late") : new IllegalStateException("late");
    }
  }

  record Reverse() implements Command<Long> {
    @Override
    public Long apply(Jobs jobs, CommandContext context) {
      jobs.done = new TreeSet<>(Comparator.reverseOrder());
      return context.index();
    }
  }

  static final class Ring {
    final List<Ring> next = new ArrayList<>();
    int visits;
  }

  record Cyclic() implements Command<Ring> {
    @Override
    public Ring apply(Jobs jobs, CommandContext context) {
      jobs.waiting.add("cyclic");
      Ring ring = new Ring();
      ring.next.add(ring);
      return ring;
    }
  }

  record Waiting() implements Question<List<String>> {
    @Override
    public List<String> answer(Jobs jobs) {
      return jobs.waiting;
    }
  }

  record FirstDone() implements Question<Optional<String>> {
    @Override
    public Optional<String> answer(Jobs jobs) {
      return jobs.done.stream().findFirst();
    }
  }

  record AddRing() implements Command<Boolean> {
    @Override
    public Boolean apply(Jobs jobs, CommandContext context) {
      return jobs.rings.add(new Ring());
    }
  }

  record Visit() implements Question<Integer> {
    @Override
    public Integer answer(Jobs jobs) {
      return ++jobs.rings.get(0).visits;
    }
  }

  record Take() implements Question<String> {
    @Override
    public String answer(Jobs jobs) {
      return jobs.waiting.remove(0);
    }
  }

  private static void run(
      BiConsumer<TestCluster<TypedCommand<Jobs, ?>, Bytes, TypedStateMachine<Jobs>>, Caller<Jobs>>
          test) {
    try (var cluster = TestCluster.start(3, 1, SERVICE::newStateMachine, SERVICE.commandCodec())) {
      cluster.keys(Codec.bytes(), Duration.ofHours(1));
      NodeId id = cluster.leader();
      test.accept(cluster, cluster.stateMachine(id).caller(cluster.node(id)));
    }
  }

  @Test
  void aResultSharesNothingWithTheState() {
    run((cluster, jobs) -> {
      List<String> first = jobs.call(new Submit("a")).join();
      jobs.query(new Waiting()).join().clear();
      assertThat(jobs.call(new Submit("b")).join()).containsExactly("a", "b");
      assertThat(first).containsExactly("a");
      assertThat(jobs.call(new Finish()).join()).isNull();
      assertThat(jobs.query(new Waiting(), ReadConsistency.LOCAL).join()).containsExactly("b");
      assertThat(cluster.await(cluster.node(cluster.leader()).changes(1)).entries())
          .map(entry -> (Object) entry.command())
          .containsExactly(new Submit("a"), new Submit("b"), new Finish());
      assertThat(cluster.checkStateMachine()).isEmpty();
    });
  }

  @Test
  void aRefusalNeedsNoVoteAndStaysWithItsKey() {
    run((cluster, jobs) -> {
      assertThat(
              jobs.callOnce("key", new Finish()).handle((_, failure) -> failure).join())
          .isInstanceOfSatisfying(
              RefusedException.class, refusal -> assertThat(refusal.reason()).isEqualTo("no job"));
      jobs.call(new Submit("b")).join();
      assertThatThrownBy(() -> cluster.await(jobs.callOnce("key", new Finish())))
          .hasMessage("no job");
      assertThat(jobs.query(new Waiting()).join()).containsExactly("b");
      // The change feed omits a refused command, and its retry.
      assertThat(cluster.await(cluster.node(cluster.leader()).changes(1)).entries())
          .map(entry -> (Object) entry.command())
          .containsExactly(new Submit("b"));
    });
  }

  @Test
  void aWatchEndsWithItsResultOrItsTime() {
    run((cluster, jobs) -> {
      assertThat(jobs.watchUntilPresent(new FirstDone(), Duration.ofSeconds(1)).join())
          .isEmpty();
      var watch = jobs.watchUntilPresent(new FirstDone(), Duration.ofSeconds(30));
      jobs.call(new Submit("a")).join();
      assertThat(watch).isNotDone();
      jobs.call(new Finish()).join();
      assertThat(watch.join()).contains("a");
    });
  }

  @Test
  void aCallerHasItsOwnTimeout() {
    run((cluster, jobs) -> {
      cluster.isolate(cluster.leader());
      var hasty = jobs.withTimeout(Duration.ofMillis(50));
      var calls = List.of(
          hasty.call(new Finish()),
          hasty.callOnce("key", new Finish()),
          hasty.query(new Waiting()));
      var withLongTimeout = jobs.call(new Finish());
      cluster.advance(Duration.ofMillis(200));
      assertThat(calls).allMatch(call -> call.isCompletedExceptionally());
      assertThat(withLongTimeout).isNotDone();
    });
  }

  @Test
  void malformedAndUndeclaredCallsStayOutOfTheLog() {
    run((cluster, jobs) -> {
      assertThatThrownBy(() -> cluster.await(jobs.call(new Submit(""))))
          .isInstanceOf(CommandFailedException.class)
          .hasMessageContaining("a job needs a name");
      assertThatThrownBy(() -> cluster.await(jobs.call((state, context) -> 1)))
          .isInstanceOf(CommandFailedException.class)
          .hasMessageContaining("is no " + Command.class.getName());
      assertThatIllegalArgumentException().isThrownBy(() -> jobs.query(state -> 1));
    });
    for (String json : List.of(
        "{\"@type\":\"Waiting\"}", "{\"@type\":\"java.io.File\"}", "{}", "", "v2:", "null")) {
      assertThatThrownBy(() -> SERVICE.commandCodec().decode(Bytes.utf8(json)))
          .isInstanceOf(RuntimeException.class);
    }
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> SERVICE.remoteQuery.question().decode(Bytes.utf8("{\"@type\":\"Finish\"}")));
  }

  @Test
  void theUsualMistakesLeaveNoTrace() {
    run((cluster, jobs) -> {
      jobs.call(new Submit("a")).join();
      assertThatThrownBy(() -> cluster.await(jobs.call(new FailLate(true))))
          .isInstanceOf(RefusedException.class);
      assertThatThrownBy(() -> cluster.await(jobs.call(new FailLate(false))))
          .isInstanceOf(CommandFailedException.class);
      assertThatThrownBy(() -> cluster.await(jobs.call(new Reverse())))
          .isInstanceOf(CommandFailedException.class)
          .hasMessageContaining("Jobs.done");
      assertThatThrownBy(() -> cluster.await(jobs.call(new Cyclic())))
          .isInstanceOf(CommandFailedException.class)
          .hasMessageContaining("Ring.next");
      assertThat(jobs.query(new Take()).join()).isEqualTo("a");
      assertThat(jobs.query(new Waiting()).join()).containsExactly("a");
      assertThat(cluster.checkStateMachine()).isEmpty();
    });
  }

  @Test
  @Timeout(60)
  void theWarningAboutALostResultIsShort() {
    var cycle = new IllegalArgumentException("Ring.next" + "->Ring.next".repeat(1000));
    List<String> lines = List.of();
    // All tests share the limit of one line a second.
    while (lines.isEmpty() && !Thread.currentThread().isInterrupted()) {
      lines = Log.warningsOf(TypedService.class, () -> FormatLog.onLostResult(Cyclic.class, cycle));
    }
    assertThat(lines.getFirst()).contains("Ring.next->").hasSizeLessThan(1000);
  }

  @Test
  void aQueryThatAssignsANestedFieldIsTakenBack() {
    run((cluster, jobs) -> {
      jobs.call(new AddRing()).join();
      assertThat(jobs.query(new Visit()).join()).isEqualTo(1);
      assertThat(jobs.query(new Visit()).join()).isEqualTo(1);
    });
  }

  @Test
  void aResultThatCannotBeDecodedHasAnUnknownOutcome() {
    assertThatThrownBy(() -> SERVICE.resultOf(new Reverse(), Bytes.utf8("[]")))
        .isInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(() -> SERVICE.resultOf(new Cyclic(), Bytes.utf8("?")))
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class, lost -> assertThat(lost.isHandled()).isTrue());
  }

  @Test
  void theBytesOfRepliesAreFrozen() {
    var replica = new BareReplica<>(SERVICE, Rules.PREVIEW_9);
    assertThat(List.<TypedCommand<Jobs, ?>>of(
            new Finish(), new Submit("a"), new Finish(), new Cyclic()))
        .map(replica::apply)
        .containsExactly("!no job", "[\"a\"]", "null", "?");
    assertThat(SERVICE.remoteQuery.name()).isEqualTo("typed");
  }

  @Test
  @SuppressWarnings("UnnecessaryMethodReference") // It is the wrapper.
  void aStateMachineBehindAWrapperAppliesNothing() {
    var machine = SERVICE.newStateMachine();
    var _ = machine.configure(RaftNode.builder(machine::apply, SERVICE.commandCodec()));
    assertThatThrownBy(() -> machine.apply(new Entry<>(1, 1, new Submit("a"))))
        .isInstanceOf(Error.class)
        .hasMessageContaining("wrap");
  }

  sealed interface Untyped extends TypedCommand<Jobs, Object> {}

  record Anything() implements Untyped {
    @Override
    public Object apply(Jobs jobs, CommandContext context) {
      return jobs;
    }
  }

  sealed interface Leaky extends TypedCommand<Jobs, Long> {}

  non-sealed interface Open extends Leaky {}

  @Test
  void aWrongDeclarationFailsAtOnce() {
    assertThatThrownBy(() -> TypedService.of(Jobs::new, Untyped.class, Question.class))
        .hasMessageEndingWith("Anything must name the type of its result");
    assertThatThrownBy(() -> TypedService.of(Jobs::new, Leaky.class, Question.class))
        .hasMessageEndingWith("Open must be a record or a sealed interface");
    assertThatThrownBy(() -> TypedService.of(Jobs::new, Submit.class, Question.class))
        .hasMessageEndingWith("Submit must be a sealed interface");
    assertThatThrownBy(() -> TypedService.of(Jobs::new, Command.class, SinceTest.Question.class))
        .hasMessageEndingWith("must name the same type of state");
    assertThatThrownBy(TypedService.of(Ring::new, Command.class, Question.class)::newStateMachine)
        .hasMessageContaining("the commands need a state of");
  }
}
