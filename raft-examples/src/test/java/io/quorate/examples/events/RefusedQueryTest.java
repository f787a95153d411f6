// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.json.Caller;
import io.quorate.json.CommandContext;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedQuery;
import io.quorate.json.TypedService;
import io.quorate.json.TypedTests;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A query that JSON cannot carry fails its future, on a server and in a remote client alike. */
class RefusedQueryTest {
  private static final TypedService<Tally> SERVICE = TypedService.of(
          Tally::new, Command.class, Question.class)
      .withEvents(Counted.class)
      .withRemoteClients();

  static final class Tally {
    long sum;
  }

  record Counted() {}

  sealed interface Command extends TypedCommand<Tally, Long> {}

  sealed interface Question extends TypedQuery<Tally, Optional<Long>> {}

  record Count() implements Command {
    @Override
    public Long apply(Tally tally, CommandContext context) {
      return ++tally.sum;
    }
  }

  record Above(long limit) implements Question {
    Above {
      limit++;
    }

    @Override
    public Optional<Long> answer(Tally tally) {
      return Optional.of(tally.sum).filter(sum -> sum > limit);
    }
  }

  record Any() implements Question {
    @Override
    public Optional<Long> answer(Tally tally) {
      return Optional.of(tally.sum);
    }
  }

  private static void assertFails(Caller<Tally> tally) {
    var query = new Above(1);
    List<CompletableFuture<?>> futures = List.of(
        tally.query(query),
        tally.watchUntilPresent(query, Await.LIMIT),
        tally.list(query),
        tally.follow(query, Counted.class, sum -> {}, event -> {}));

    assertThat(futures)
        .allSatisfy(future -> assertThatThrownBy(future::join)
            .cause()
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageStartingWith("JSON would change Above.limit"));
    // An invalid argument is the caller's mistake, and throws at once.
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> tally.watchUntilPresent(new Any(), Duration.ofSeconds(-1)).cancel(false));
  }

  @Test
  void onAServer() {
    try (var cluster = TypedTests.start(1, 42, SERVICE)) {
      assertFails(TypedTests.caller(cluster));
    }
  }

  @Test
  void inARemoteClient() {
    try (var client =
        SERVICE.clientBuilder("tally").servers(LoopbackPorts.reserveAddress()).build()) {
      assertFails(SERVICE.caller(client));
    }
  }
}
