// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The listener of a map or a prefix, in virtual time. */
@Tag("slow")
class PrefixListenerTest {
  private final VirtualProcess process = new VirtualProcess();
  private final ReplicatedMap<String> map = process.structures.map("m");
  private final List<String> calls = new ArrayList<>();
  private final Map<String, String> copy = new TreeMap<>();

  @Test
  void getsThePresentEntriesAndThenEachWriteRemovalAndExpiry() {
    List.of("a", "p/", "p/1", "q").forEach(key -> map.set(key, "old"));
    Subscription subscription = listen("p/");
    requireCalls("p/=old", "p/1=old");
    map.put("p/2", "new", Duration.ofSeconds(1));
    map.set("q", "new");
    process.structures.map("other").set("p/3", "new");
    requireCalls("p/2=new");
    map.delete("p/1");
    requireCalls("p/1=null");
    process.advance(Duration.ofSeconds(1));
    requireCalls("p/2=null");
    subscription.close();
    map.set("p/4", "new");
    requireCalls();
  }

  @Test
  void aChangeCostsNoListingAlsoBesideABusyMap() {
    for (int i = 0; i < 2500; i++) {
      map.set("k" + i, "v");
    }
    listen("");
    process.advance(Duration.ZERO);
    assertThat(calls).hasSize(2500);
    calls.clear();
    overflowJournal(process.structures.map("other"));
    process.watchesBegun = 0;
    process.reads = 0;
    map.set("k7", "w");
    requireCalls("k7=w");
    assertThat(process.watchesBegun).isOne();
    assertThat(process.reads).isZero();
  }

  @Test
  void learnsOnlyTheDifferencesAfterAGap() throws Exception {
    List.of("a", "b", "c", "z").forEach(key -> map.set(key, "old"));
    listen("");
    requireCalls("a=old", "b=old", "c=old", "z=old");
    map.set("a", "new"); // The listener does not run until time passes.
    map.delete("b");
    map.delete("z");
    process.restoreSnapshot();
    requireCalls("a=new", "b=null", "z=null");

    map.set("a", "newer");
    map.delete("c");
    overflowJournal(map);
    requireCalls("a=newer", "c=null");
  }

  @Test
  void followsARestoreThatHasLostChanges() throws Exception {
    map.set("a", "old");
    byte[] backup = process.snapshot();
    listen("");
    requireCalls("a=old");
    map.set("a", "lost");
    requireCalls("a=lost");
    map.set("b", "lost");
    process.restore(backup);
    process.pause(Duration.ofSeconds(1));
    map.set("c", "new");
    process.advance(Duration.ZERO);
    assertThat(copy).isEqualTo(Map.of("a", "old", "c", "new"));
  }

  @Test
  void largeValuesComeInSeveralPagesAndAnExceptionLosesNoKey() {
    String large = "x".repeat(600_000);
    map.addPrefixListener("", (key, state) -> {
      calls.add(key);
      throw new IllegalStateException();
    });
    process.advance(Duration.ZERO);
    List.of("a", "b", "c", "d").forEach(key -> map.set(key, large));
    process.watchesBegun = 0;
    requireCalls("a", "b", "c", "d");
    assertThat(process.watchesBegun).isEqualTo(4);
  }

  @Test
  void endsAtTheNewestStateAfterRandomChangesAndGaps() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    process.refusesWatches = true;
    process.readLatency = Duration.ofMillis(20);
    listen("k1");
    Map<String, String> truth = new TreeMap<>();
    for (int step = 1; step <= 3000; step++) {
      String key = "k" + random.nextInt(14);
      switch (random.nextInt(8)) {
        case 0 -> process.restoreSnapshot();
        case 1, 2 -> process.advance(Duration.ofMillis(random.nextInt(400)));
        case 3 -> {
          map.set(key, "v" + step);
          truth.put(key, "v" + step);
        }
        default -> {
          map.delete(key);
          truth.remove(key);
        }
      }
      if (step % 30 == 0) {
        process.advance(Duration.ofSeconds(3));
        assertThat(copy).isEqualTo(new TreeMap<>(truth).subMap("k1", "k2"));
      }
    }
  }

  @Test
  void isReadyAfterItsFirstListingOrFailsAtItsClose() {
    for (int i = 0; i < 2500; i++) {
      map.set("k" + i, "v");
    }
    var told = listen("k").whenReady().thenApply(ready -> calls.size());
    Subscription empty = listen("none");
    Subscription closed = listen("");
    closed.close();
    assertThat(empty.whenReady()).isNotDone();
    process.advance(Duration.ZERO);
    assertThat(told).isCompletedWithValue(2500);
    assertThat(empty.whenReady()).isCompleted();
    assertThat(closed.whenReady()).isCompletedExceptionally();
  }

  private static void overflowJournal(ReplicatedMap<String> busy) {
    String key = "x".repeat(1024);
    for (int i = 0; i < 8000; i++) {
      busy.set(key, "v");
    }
    busy.delete(key);
  }

  private Subscription listen(String prefix) {
    return map.addPrefixListener(prefix, (key, state) -> {
      calls.add(key + "=" + state.value());
      copy.compute(key, (same, old) -> state.value());
    });
  }

  private void requireCalls(String... expected) {
    process.advance(Duration.ZERO);
    assertThat(calls).containsExactlyInAnyOrder(expected);
    calls.clear();
  }
}
