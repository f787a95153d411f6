// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The map and the counter on real threads. */
class MapAndCounterTest {
  private final Servers servers =
      new Servers(Structures.builder().maxCounters(2).maxMapEntries(3));
  private final ReplicatedMap<String> map = servers.first.map("m");

  MapAndCounterTest() throws IOException {}

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  void theCounterBehavesLikeAnAtomicLong() {
    AtomicCounter counter = servers.first.counter("c");
    assertThat(counter.getAndIncrement()).isZero();
    assertThat(counter.addAndGetAsync(9).join()).isEqualTo(10);
    assertThat(counter.getAndDecrement()).isEqualTo(10);
    assertThat(counter.compareAndSet(10, 1)).isFalse();
    assertThat(counter.compareAndSetAsync(9, -5).join()).isTrue();
    assertThat(counter.decrementAndGet()).isEqualTo(-6);
    assertThat(counter.getAndSetAsync(Long.MAX_VALUE).join()).isEqualTo(-6);
    assertThat(counter.incrementAndGetAsync().join()).isEqualTo(Long.MIN_VALUE);
    assertThat(servers.second.counter("c").getAsync().join()).isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void theMapBehavesLikeAConcurrentMap() {
    assertThat(map.replace("k", "0")).isNull();
    assertThat(map.putIfAbsent("k", "1")).isNull();
    assertThat(map.putIfAbsentAsync("k", "2").join()).isEqualTo("1");
    assertThat(map.put("k", "")).isEqualTo("1");
    assertThat(map.replace("k", "1", "3")).isFalse();
    assertThat(map.replace("k", "", "3")).isTrue();
    assertThat(map.replace("k", "4")).isEqualTo("3");
    assertThat(map.remove("k", "3")).isFalse();
    assertThat(servers.second.map("m").getAsync("k").join()).isEqualTo("4");
    assertThat(servers.second.map("other").containsKey("k")).isFalse();

    map.setAsync("j", "5").join();
    assertThat(map.size()).isEqualTo(2);
    assertThat(map.keys("", 1)).containsExactly("j");
    assertThat(map.keys("j", 1000)).containsExactly("k");
    assertThat(map.remove("k")).isEqualTo("4");
    assertThat(map.delete("k")).isFalse();
    assertThat(map.deleteAsync("j").join()).isTrue();
    assertThat(map.keys("", 1)).isEmpty();
  }

  @Test
  void compareAndSetNoticesAValueThatCameBack() {
    assertThat(map.compareAndSet("k", map.getVersioned("k"), "a")).isTrue();
    Versioned<String> seen = map.getVersioned("k");
    map.set("k", "a");
    assertThat(map.compareAndSet("k", seen, "b")).isFalse();
    assertThat(map.compareAndSetAsync("k", map.getVersioned("k"), null).join()).isTrue();
    assertThat(map.get("k")).isNull();
  }

  @Test
  void aWatchSeesAKeyThatCameAndExpired() {
    long absent = map.getVersioned("k").version();
    assertThat(map.watch("k", absent, Duration.ofMillis(1))
            .handle((state, late) -> state)
            .join())
        .isIn(Optional.empty(), null);
    assertThat(map.put("k", "brief", Duration.ofNanos(1))).isNull();
    Await.until(() -> !map.containsKey("k"));
    Versioned<String> state = map.watch("k", absent, Await.LIMIT).join().orElseThrow();
    assertThat(state.isPresent()).isFalse();
    assertThat(state.version()).isGreaterThan(absent);
  }

  @Test
  void aListenerThatThrowsOrBlocksStillGetsTheNewestState() {
    List<String> seen = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> gate = new CompletableFuture<>();
    Subscription subscription = map.addListener("k", state -> {
      seen.add(String.valueOf(state.value()));
      gate.join();
      throw new IllegalStateException("a bug");
    });
    Await.until(() -> seen.size() == 1);
    map.set("k", "1");
    map.set("k", "2");
    gate.complete(null);
    Await.until(() -> seen.size() == 2);
    subscription.close();
    assertThat(seen).containsExactly("null", "2");
  }

  @Test
  void theLimitsHoldFromTheFirstCommand() {
    servers.first.counter("a").set(1);
    servers.first.counter("b").set(1);
    assertThatThrownBy(servers.second.counter("c")::incrementAndGet)
        .isInstanceOf(LimitExceededException.class)
        .hasMessage("the limit of 2 counters is reached (maxCounters)");
    assertThatThrownBy(servers.second.counter("c").incrementAndGetAsync()::join)
        .hasCauseInstanceOf(LimitExceededException.class);

    ReplicatedMap<Bytes> blobs = servers.first.map("blobs", Codec.bytes());
    blobs.set("largest", Bytes.wrap(new byte[1 << 20]));
    assertThatThrownBy(() -> blobs.set("larger", Bytes.wrap(new byte[(1 << 20) + 1])))
        .isInstanceOf(LimitExceededException.class);
    servers.first.node().snapshot().join();
  }

  @Test
  void untidyArgumentsAreRefusedAtOnce() {
    Structures structures = servers.first;
    for (String name : List.of("", "\ud800", "a\udc00b", "é".repeat(513))) {
      assertThatIllegalArgumentException().isThrownBy(() -> structures.lock(name));
      assertThatIllegalArgumentException().isThrownBy(() -> structures.election(name));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> structures.election("e").campaign(name));
      assertThatIllegalArgumentException().isThrownBy(() -> structures.counter(name));
      assertThatIllegalArgumentException().isThrownBy(() -> structures.map(name));
      assertThatIllegalArgumentException().isThrownBy(() -> map.get(name));
    }
    assertThatIllegalArgumentException().isThrownBy(() -> map.withFence(FencedLock.INVALID_FENCE));
    assertThatIllegalArgumentException().isThrownBy(() -> map.withTtl(Duration.ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> map.keys("", 1001));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Structures.builder().lease(Duration.ofSeconds(Long.MAX_VALUE)));

    String odd = "\0 \ud83d\udd12 \ufffd/";
    structures.map(odd).set(odd, "v");
    assertThat(servers.second.map(odd).keys("", 1)).containsExactly(odd);
  }
}
