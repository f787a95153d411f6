// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.CommandFailedException;
import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.model.Bytes;
import io.quorate.testing.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Blocking calls in virtual time. The examples' tests have those on real threads. */
class BlockingCallerTest {
  static final class Stock {
    long units;

    @Nullable
    Instant delivery;
  }

  sealed interface Command extends TypedCommand<Stock, Long> {}

  sealed interface Question<R> extends TypedQuery<Stock, R> {}

  record Added(long count) {}

  record Add(long count) implements Command {
    @Override
    public Long apply(Stock stock, CommandContext context) {
      if (stock.units + count < 0) {
        throw new RefusedException("sold out");
      }
      context.emit(new Added(count));
      return stock.units += count;
    }
  }

  record Order(Duration time) implements Command {
    @Override
    public Long apply(Stock stock, CommandContext context) {
      stock.delivery = context.time().plus(time);
      return stock.units;
    }
  }

  record Units() implements Question<Long> {
    @Override
    public Long answer(Stock stock) {
      return stock.units;
    }
  }

  record AtLeast(long count) implements Question<Optional<Long>> {
    @Override
    public Optional<Long> answer(Stock stock) {
      return Optional.of(stock.units).filter(units -> units >= count);
    }
  }

  record Share(long parts) implements Question<Long> {
    @Override
    public Long answer(Stock stock) {
      return stock.units / parts;
    }
  }

  private static final TypedService<Stock> SERVICE = TypedService.of(
          Stock::new, Command.class, Question.class)
      .withIdempotencyKeys(Duration.ofHours(1))
      .withEvents(Added.class)
      .withTimers(stock -> stock.delivery, (stock, _) -> {
        stock.delivery = null;
        stock.units += 100;
      });

  private final TestCluster<TypedCommand<Stock, ?>, Bytes, TypedStateMachine<Stock>> cluster =
      TypedTests.start(3, 42, SERVICE);
  private final Caller<Stock> futures = TypedTests.caller(cluster);
  private final BlockingCaller<Stock> stock = futures.blocking();

  @AfterEach
  void close() {
    cluster.close();
  }

  private static List<String> methodsOf(@Nullable Throwable failure) {
    assertThat(failure).isNotNull();
    return Stream.ofNullable(failure)
        .flatMap(thrown -> Stream.of(thrown.getStackTrace()))
        .map(StackTraceElement::getMethodName)
        .toList();
  }

  @Test
  void returnsTheResults() {
    assertThat(stock.call(new Add(5))).isEqualTo(5);
    assertThat(stock.callOnce("key", new Add(2))).isEqualTo(7);
    assertThat(stock.callOnce("key", new Add(2))).isEqualTo(7);
    assertThat(stock.query(new Units())).isEqualTo(7);
    assertThat(stock.query(new Units(), ReadConsistency.LOCAL)).isEqualTo(7);
  }

  @Test
  void aWatchLetsMinutesPass() {
    stock.call(new Order(Duration.ofSeconds(150)));
    assertThat(stock.watchUntilPresent(new AtLeast(1), Duration.ofSeconds(70))).isEmpty();
    assertThat(stock.watchUntilPresent(new AtLeast(1), Duration.ofMinutes(5))).hasValue(100L);
  }

  @Test
  void throwsTheRefusalItself() {
    Throwable refusal = catchThrowable(() -> stock.call(new Add(-1)));
    assertThat(refusal).isInstanceOf(RefusedException.class).hasMessage("sold out");
    assertThat(methodsOf(refusal)).contains("call", "throwsTheRefusalItself");
  }

  @Test
  void otherMethodsThrowARefusalWithTheirCaller() {
    assertThat(methodsOf(catchThrowable(() -> cluster.await(futures.call(new Add(-1))))))
        .contains("await", "otherMethodsThrowARefusalWithTheirCaller");
    Bytes reply = cluster.propose(new Add(-1)).result();
    assertThat(methodsOf(catchThrowable(() -> SERVICE.resultOf(new Add(-1), reply))))
        .contains("resultOf", "otherMethodsThrowARefusalWithTheirCaller");
  }

  @Test
  void aFailureKeepsItsClassAndItsFacts() {
    stock.callOnce("key", new Add(1));
    Throwable failure = catchThrowable(() -> stock.callOnce("key", new Add(2)));
    assertThat(failure)
        .isInstanceOfSatisfying(
            CommandFailedException.class,
            failed -> assertThat(failed.isKeyReused()).isTrue());
    assertThat(methodsOf(failure)).contains("callOnce", "aFailureKeepsItsClassAndItsFacts");
  }

  @Test
  void theBugOfAQueryShowsItsPlaceAndTheCaller() {
    Throwable bug = catchThrowable(() -> stock.query(new Share(0)));
    assertThat(bug).isInstanceOf(ArithmeticException.class);
    assertThat(methodsOf(bug)).startsWith("answer").containsSubsequence("forCaller", "query");
  }

  @Test
  void theTimeoutHolds() {
    cluster.isolate(cluster.leader());
    assertThatThrownBy(() -> stock.withTimeout(Duration.ofMillis(50)).query(new Units()))
        .isInstanceOf(ReadTimeoutException.class)
        .hasMessageContaining("50 ms");
    assertThatThrownBy(() -> stock.call(new Add(1))).isInstanceOf(RaftException.class);
  }

  @Test
  void anInterruptedThreadSendsNothing() {
    Thread.currentThread().interrupt();
    Throwable command = catchThrowable(() -> stock.call(new Add(1)));
    Throwable query = catchThrowable(() -> stock.query(new Units()));
    assertThat(Thread.interrupted()).isTrue();
    assertThat(command).isInstanceOf(CancellationException.class);
    assertThat(query).isInstanceOf(CancellationException.class);
    assertThat(stock.call(new Add(2))).isEqualTo(2);
  }

  @Test
  void aCallbackCannotWaitAndSendsNothing() {
    var nested = futures.call(new Add(1)).thenApply(_ -> stock.call(new Add(10)));
    assertThatThrownBy(() -> cluster.await(nested))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("cannot wait");
    assertThat(stock.call(new Add(1))).isEqualTo(2);
  }

  @Test
  void theListenersOfFollowMayWait() {
    List<Long> seen = new ArrayList<>();
    var following =
        futures.follow(new Units(), Added.class, _ -> seen.add(stock.call(new Add(1))), added -> {
          if (added.count() < 4) {
            seen.add(stock.call(new Add(2 * added.count())));
          }
        });
    cluster.runUntil(() -> seen.size() == 3 || following.isDone());
    assertThat(following).isNotDone();
    assertThat(seen).containsExactly(1L, 3L, 7L);
    following.cancel(false);
  }
}
