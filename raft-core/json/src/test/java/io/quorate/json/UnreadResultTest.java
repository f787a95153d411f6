// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.runtime.hook.StateMachineHooks;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A server that nobody asks for a result reaches the verdict of the caller's server. */
class UnreadResultTest {
  static final class Tally {
    long sum;
  }

  record Sums(long sum, List<String> notes) {}

  record Untyped(Object value) {}

  sealed interface Command<R> extends TypedCommand<Tally, R> {}

  sealed interface Question<R> extends TypedQuery<Tally, R> {}

  record Add(long amount) implements Command<Sums> {
    @Override
    public Sums apply(Tally tally, CommandContext context) {
      tally.sum += amount;
      if (amount < 0) {
        throw new RefusedException("negative");
      }
      return new Sums(tally.sum, List.of("added"));
    }
  }

  /** Its result would arrive as an {@code Integer}. */
  record AddUntyped(long amount) implements Command<Untyped> {
    @Override
    public Untyped apply(Tally tally, CommandContext context) {
      tally.sum += amount;
      return new Untyped(tally.sum);
    }
  }

  /** Jackson calls an accessor that has an annotation. */
  record Rounded(long sum) {
    @JsonProperty("total")
    @Override
    public long sum() {
      return sum / 10 * 10;
    }
  }

  record AddRounded(long amount) implements Command<Rounded> {
    @Override
    public Rounded apply(Tally tally, CommandContext context) {
      return new Rounded(tally.sum += amount);
    }
  }

  record Sum() implements Question<Long> {
    @Override
    public Long answer(Tally tally) {
      return tally.sum;
    }
  }

  private final BareReplica<Tally> replica =
      new BareReplica<>(TypedService.of(Tally::new, Command.class, Question.class));

  private String unread(Command<?> command) {
    StateMachineHooks.ignoreNextResult(replica.machine);
    return replica.outcomeOf(command);
  }

  @Test
  void skipsOnlyTheNextResult() {
    assertThat(unread(new Add(2))).isEqualTo(Replies.LOST.toUtf8());
    assertThat(replica.apply(new Add(3))).isEqualTo("{\"sum\":5,\"notes\":[\"added\"]}");
  }

  @Test
  void everyServerRunsTheAccessorsOfAResult() {
    assertThat(unread(new AddRounded(15)))
        .startsWith("failed: JSON would change")
        .isEqualTo(replica.outcomeOf(new AddRounded(15)));
    assertThat(unread(new AddRounded(20))).isEqualTo("{\"total\":20}");
  }

  @Test
  void keepsRefusalsAndFailures() {
    assertThat(unread(new Add(-1))).isEqualTo("!negative");
    assertThat(unread(new AddUntyped(1)))
        .startsWith("failed: JSON would change")
        .isEqualTo(replica.outcomeOf(new AddUntyped(1)));
    assertThat(replica.ask(new Sum())).isEqualTo("0");
  }
}
