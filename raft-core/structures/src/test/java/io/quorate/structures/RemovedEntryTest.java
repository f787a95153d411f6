// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.UnavailableException;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Question;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How soon a registration with a lease of an hour writes its removed entry again, in virtual time.
 */
class RemovedEntryTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final VirtualProcess process = new VirtualProcess();
  private final ReplicatedMap<String> map =
      new Structures(new Session(process, process, Duration.ofHours(1)), null).map("m");

  @Test
  void theSuccessorOfADrainingInstanceIsBackWithinASecond() {
    Registration<String> old = process.structures.map("m").register("k", "old");
    process.advance(SECOND);
    map.register("k", "new");
    process.advance(SECOND);
    CompletableFuture<Void> update = old.update("draining");
    process.advance(SECOND);
    assertThat(update).isCompleted();
    assertThat(map.get("k")).isEqualTo("draining");
    old.close();
    process.advance(SECOND);
    assertThat(map.get("k")).isEqualTo("new");
  }

  @ParameterizedTest
  @CsvSource({"1,false", "1,true", "100,false", "100,true"})
  void eachEntryIsBackWithinASecond(int count, boolean refusesWatches) throws IOException {
    process.refusesWatches = refusesWatches;
    register(count);
    process.readLatency = Duration.ofMillis(20);
    process.latency = Duration.ofMillis(20);
    SplittableRandom random = new SplittableRandom(count);
    for (int round = 1; round <= 60; round++) {
      // Two of these keys share half of a surrogate pair.
      String added = "k" + Character.toString(0x1F600 + round);
      map.register(added, "up");
      process.advance(Duration.ofMillis(random.nextInt(600)));
      var _ = map.deleteAsync(added);
      var _ = map.deleteAsync("k" + random.nextInt(count));
      if (random.nextInt(10) == 0) {
        process.restoreSnapshot();
      }
      process.advance(SECOND);
      assertThat(process.machine.answer(new Question.Size("m")).number()).isEqualTo(count + round);
    }
  }

  @Test
  void manyRegistrationsTakeFewWatchesAndReadsAndGiveThemBack() {
    List<Registration<String>> all = register(500);
    assertThat(readsInASecond()).isLessThanOrEqualTo(2);
    assertThat(process.openWatches()).isEqualTo(32);
    all.subList(0, 499).forEach(Registration::close);
    assertThat(readsInASecond()).isZero();
    assertThat(process.openWatches()).isEqualTo(1);
    all.get(499).close();
    assertThat(readsInASecond()).isZero();
    assertThat(process.openWatches()).isZero();
  }

  @Test
  void aRemovalIsRememberedWhileReadsFail() {
    register(1);
    process.readFailure = question -> new UnavailableException("no quorum");
    map.delete("k0");
    process.advance(SECOND.multipliedBy(3));
    process.readFailure = question -> null;
    process.advance(SECOND);
    assertThat(map.get("k0")).isEqualTo("up");
  }

  @Test
  void aRegistrationThatIsCutOffWarnsEveryTenSeconds() {
    List<String> lines = new ArrayList<>();
    process.refusesWatches = true;
    SafeLogger.redirect(lines::add, () -> register(1));
    assertThat(lines).isEmpty();
    process.readFailure = question -> new UnavailableException("no quorum");
    SafeLogger.redirect(lines::add, () -> process.advance(SECOND.multipliedBy(15)));
    assertThat(lines)
        .hasSize(2)
        .allSatisfy(line ->
            assertThat(line).contains("Cannot confirm the registration", "k0", "no quorum"));
  }

  private int readsInASecond() {
    process.advance(SECOND.multipliedBy(5));
    process.reads = 0;
    process.advance(SECOND);
    return process.reads;
  }

  private List<Registration<String>> register(int count) {
    List<Registration<String>> all =
        IntStream.range(0, count).mapToObj(i -> map.register("k" + i, "up")).toList();
    process.advance(SECOND);
    return all;
  }
}
