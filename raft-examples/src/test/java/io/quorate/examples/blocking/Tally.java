// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.blocking;

import io.quorate.json.CommandContext;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import java.time.Duration;
import java.util.Optional;

/** A replicated sum that cannot become negative. */
final class Tally {
  static final TypedService<Tally> SERVICE = TypedService.of(
          Tally::new, Command.class, Question.class)
      .withRemoteClients()
      .withIdempotencyKeys(Duration.ofHours(1))
      .withEvents(Added.class);

  /** What {@link RunHook} runs on the thread that applies commands. */
  static volatile Runnable hook = () -> {};

  long sum;

  sealed interface Command extends TypedCommand<Tally, Long> {}

  sealed interface Question<R> extends TypedQuery<Tally, R> {}

  record Added(long count) {}

  record Add(long count) implements Command {
    @Override
    public Long apply(Tally tally, CommandContext context) {
      if (tally.sum + count < 0) {
        throw new RefusedException("negative");
      }
      context.emit(new Added(count));
      return tally.sum += count;
    }
  }

  record RunHook() implements Command {
    @Override
    public Long apply(Tally tally, CommandContext context) {
      hook.run();
      return tally.sum;
    }
  }

  record Sum() implements Question<Long> {
    @Override
    public Long answer(Tally tally) {
      return tally.sum;
    }
  }

  record AtLeast(long sum) implements Question<Optional<Long>> {
    @Override
    public Optional<Long> answer(Tally tally) {
      return Optional.of(tally.sum).filter(present -> present >= sum);
    }
  }
}
