// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.NodeStoppedException;
import io.quorate.structures.listener.MapFeeds;
import io.quorate.structures.listener.SharedReads;
import io.quorate.structures.state.Bounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What many listeners of one process cost, in virtual time. */
@Tag("slow")
class SharedListenersTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final VirtualProcess process = new VirtualProcess();
  private final ReplicatedMap<String> map = process.structures.map("m");
  private int calls;

  @Test
  void listenersOfOnePrefixShareTheirListing() {
    map.set("a", "v");
    Collections.nCopies(400, "").forEach(this::listen);
    process.advance(SECOND);
    assertThat(calls).isEqualTo(400);
    assertThat(process.reads).isLessThan(6);
  }

  @Test
  void aWriteWakesOnlyItsListenersAndNobodyAfterTheClose() {
    process.readLatency = Duration.ofMillis(1);
    List<Subscription> all = new ArrayList<>();
    for (int i = 0; i < 5000; i++) {
      all.add(listen("s" + i));
    }
    process.advance(SECOND.multipliedBy(5));
    assertThat(process.mostOpenReads).isEqualTo(SharedReads.MAX_IN_FLIGHT);

    assertThat(requestsFor("s4711/host")).isOne();
    assertThat(calls).isEqualTo(4);
    all.forEach(Subscription::close);
    assertThat(requestsFor("s1")).isZero();
  }

  @Test
  void aWriteOfAnotherPrefixCostsNothingUpToTheLimitOfFeeds() {
    for (int i = 0; i < MapFeeds.MAX_NARROW_FEEDS; i++) {
      listen("s" + i + "/");
    }
    process.advance(SECOND);
    assertThat(requestsFor("other")).isZero();
    assertThat(requestsFor("s10/host")).isOne();
    List.of("t", "u").forEach(this::listen);
    process.advance(SECOND);
    assertThat(requestsFor("other")).isOne();
  }

  @Test
  void aListenerThatIsAheadOfASleepingFeedComesToRest() {
    process.endsWatches = true;
    listen("k");
    process.advance(SECOND);
    writeOthers(3);
    listen("k1");
    for (int i = 0; i < 60; i++) {
      process.reads = i == 15 ? 0 : process.reads;
      writeOthers(1);
      process.advance(SECOND);
    }
    assertThat(process.reads).isZero();
    assertThat(requestsFor("k1")).isOne();
    assertThat(calls).isEqualTo(2);
  }

  @Test
  void nothingIsFetchedWhileManyPagesWaitForThreads() {
    String value = "x".repeat(Bounds.MAX_VALUE_BYTES);
    for (int i = 10; i < 70; i++) {
      listen("k" + i);
      map.addListener("k" + i, state -> calls += state.isPresent() ? 1 : 0);
    }
    process.advance(SECOND);
    AtomicInteger waiting = new AtomicInteger();
    process.callbackDelay = () -> SECOND.toNanos() + waiting.incrementAndGet();
    for (int i = 10; i < 70; i++) {
      map.set("k" + i, value);
      process.advance(Duration.ZERO);
    }
    assertThat(waiting).hasValue((int) (SharedReads.MAX_WAITING_BYTES / value.length()));
    process.advance(SECOND.multipliedBy(30));
    assertThat(calls).isEqualTo(120);
  }

  @Test
  void listenersOfOneKeyShareAWatchThatOutlivesItsFirstUser() {
    Subscription first = map.addListener("k", state -> {});
    for (int i = 0; i < 400; i++) {
      map.addListener("k", state -> calls++);
    }
    process.advance(SECOND);
    first.close();
    assertThat(requestsFor("k")).isOne();
    assertThat(calls).isEqualTo(800);
  }

  @Test
  void noFailureEndsAListener() {
    map.set("a", "v");
    process.refusesWatches = true;
    process.refusal = new CompletionException(new OutOfMemoryError());
    process.readFailure = question -> {
      throw new OutOfMemoryError();
    };
    listen("");
    map.addListener("a", state -> calls++);
    process.advance(SECOND.multipliedBy(5));
    process.refusesWatches = false;
    process.readFailure = question -> null;
    process.advance(SECOND);
    map.set("a", "w");
    process.advance(SECOND);
    assertThat(calls).isEqualTo(4);
  }

  @Test
  void slowAndLateListenersNeverGoBackAndEndAtTheNewestState() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    process.callbackDelay = () -> random.nextLong(random.nextBoolean() ? 1000 : 30_000_000);
    process.watchDelay = () -> 3 * process.callbackDelay.getAsLong();
    NavigableMap<String, String> truth = new TreeMap<>();
    List<Copy> copies = new ArrayList<>();
    for (int step = 1; step <= 20_000; step++) {
      String key = Integer.toString(random.nextInt(27), 3);
      process.readLatency = Duration.ofMillis(random.nextInt(10));
      process.advance(Duration.ofMillis(random.nextInt(15)));
      int action = random.nextInt(50);
      if (action == 0) {
        process.restoreSnapshot();
      } else if (action < 4) {
        copies.add(new Copy(key));
      } else if (copies.size() > 12) {
        copies.remove(random.nextInt(12)).subscription.close();
      } else if (action < 30) {
        map.set(key, "v" + step);
        truth.put(key, "v" + step);
      } else {
        map.delete(key);
        truth.remove(key);
      }
      if (step % 40 == 0) {
        process.advance(SECOND);
        for (Copy copy : copies) {
          assertThat(copy.entries).isEqualTo(truth.subMap(copy.prefix, copy.prefix + "~"));
          assertThat(copy.hasGoneBack).isFalse();
        }
        assertThat(requestsFor("other")).isLessThanOrEqualTo(copies.size());
      }
    }
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "newest")
  void aLatePageOfTheFeedTellsNothingOlderThanAReadHas(String last) {
    Copy copy = new Copy("k");
    process.advance(SECOND);
    process.callbackDelay = SECOND::toNanos;
    writeAfterOthers(0, "keeps the listener busy");
    process.callbackDelay = () -> 0;
    writeAfterOthers(0, "is missed");
    // A page ends after 10,000 changes, so the listener's second read ends within the late page.
    writeOthers(15_000);
    process.advance(Duration.ZERO);
    process.watchDelay = () -> 2 * SECOND.toNanos();
    writeAfterOthers(6000, "arrives late");
    assertThat(map.compareAndSet("k", map.getVersioned("k"), last)).isTrue();
    process.advance(SECOND.multipliedBy(10));
    assertThat(copy.hasGoneBack).isFalse();
    assertThat(copy.entries.get("k")).isEqualTo(last);
  }

  @Test
  void nobodyWaitsForMemoryInsideAMonitor() throws Exception {
    Copy copy = new Copy("k");
    process.advance(SECOND);
    AtomicInteger attempts = new AtomicInteger();
    List<Boolean> heldMonitors = new ArrayList<>();
    process.beforeSchedule = () -> {
      heldMonitors.add(Thread.holdsLock(process.session.listeners().reads())
          || Thread.holdsLock(process.session.feeds()));
      if (attempts.incrementAndGet() % 2 == 1) {
        throw new OutOfMemoryError();
      }
    };
    map.set("k", "old");
    map.set("k", "new");
    process.restoreSnapshot();
    process.advance(SECOND);
    assertThat(heldMonitors).containsOnly(false);
    assertThat(copy.entries).containsEntry("k", "new");
  }

  @Test
  void aListenerIsNeverReadyOnAStoppedNodeNorByDefault() {
    process.refusesWatches = true;
    process.refusal = new NodeStoppedException("the disk is full");
    process.readFailure = question -> process.refusal;
    for (Subscription each : List.of(listen(""), map.addListener("a", state -> {}))) {
      process.advance(SECOND);
      assertThatThrownBy(() -> each.whenReady().getNow(null)).hasCause(process.refusal);
    }
  }

  private void writeAfterOthers(int others, String value) {
    writeOthers(others);
    map.set("k", value);
    process.advance(Duration.ZERO);
  }

  private void writeOthers(int count) {
    for (int i = 0; i < count; i++) {
      map.set("other", "v");
    }
  }

  private final class Copy {
    final Map<String, String> entries = new TreeMap<>();
    final Map<String, Long> versions = new HashMap<>();
    final String prefix;
    final Subscription subscription;
    boolean hasGoneBack;

    Copy(String prefix) {
      this.prefix = prefix;
      this.subscription = map.addPrefixListener(prefix, (key, state) -> {
        entries.compute(key, (same, old) -> state.value());
        hasGoneBack |= state.version() < versions.merge(key, state.version(), Math::max);
      });
    }
  }

  private int requestsFor(String key) {
    int before = process.reads + process.watchesBegun;
    map.set(key, "v");
    process.advance(SECOND);
    return process.reads + process.watchesBegun - before;
  }

  private Subscription listen(String prefix) {
    return map.addPrefixListener(prefix, (key, state) -> calls++);
  }
}
