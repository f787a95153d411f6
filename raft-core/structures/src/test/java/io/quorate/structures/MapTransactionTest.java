// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.UnavailableException;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Limits;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes over several keys and reads of prefixes, in virtual time. */
@Tag("slow")
class MapTransactionTest {
  private final VirtualProcess process = new VirtualProcess();
  private final ReplicatedMap<String> map = process.structures.map("m");

  @Test
  void allChangesHappenOrNone() {
    List.of("p", "p/old", "p/guard", "q").forEach(key -> map.set(key, "v"));
    var before = map.getByPrefix("p/");
    assertThat(map.transaction().remove("p/old").put("p/a", "w").ifAbsent("q").commit())
        .isFalse();
    assertThat(map.getByPrefix("p/")).isEqualTo(before);

    var move = map.transaction().put("p/b", "w").ifAbsent("p/b").put("p/a", "w").remove("p/old");
    before.forEach(move::ifUnchanged);
    assertThat(move.commitAsync()).isCompletedWithValue(true);
    assertThat(move.commit()).isFalse();
    var after = map.getByPrefix("p/");
    assertThat(after.keySet()).containsExactly("p/a", "p/b", "p/guard");
    assertThat(after.values()).doesNotHaveDuplicates().contains(before.get("p/guard"));
  }

  @Test
  void limitsCountTheWholeWriteBeforeAnyChange() {
    process.apply(new Command.SetLimits(new Limits(9, 9, 9, 2, 700)));
    assertThat(map.transaction().put("a", "v").put("b", "v").commit()).isTrue();
    var before = map.getByPrefix("");
    assertThatThrownBy(map.transaction().put("a", "w").put("c", "v")::commit)
        .hasMessageContaining("maxMapEntries");
    assertThatThrownBy(map.transaction().remove("a").put("b", "v".repeat(500))::commit)
        .hasMessageContaining("maxMapBytes");
    assertThat(map.getByPrefix("")).isEqualTo(before);
    assertThat(map.transaction().put("c", "v").remove("a").commit()).isTrue();
  }

  @Test
  void theViewGivesTheTokenAndTheTimeToLive() throws Exception {
    LockHandle handle =
        process.structures.leasedLock("a").withLease(VirtualProcess.LEASE).acquire();
    var write = map.withFence(handle.getFence())
        .withTtl(Duration.ofSeconds(5))
        .transaction()
        .put("a", "v");
    assertThat(write.commit()).isTrue();
    process.advance(Duration.ofSeconds(5));
    assertThatThrownBy(write::commit).isInstanceOf(LockOwnershipLostException.class);
    assertThat(map.size()).isZero();
  }

  @Test
  void largeAndAmbiguousRequestsAreRefused() {
    String large = "x".repeat(600_000);
    var write = map.transaction().put("a", large).ifAbsent("a");
    assertThatThrownBy(() -> write.remove("a")).hasMessageContaining("two changes");
    assertThatThrownBy(() -> write.ifAbsent("a")).hasMessageContaining("two conditions");
    assertThatThrownBy(() -> write.put("b", large)).isInstanceOf(LimitExceededException.class);
    for (int i = 1; i < 128; i++) {
      write.ifAbsent("k" + i);
    }
    assertThatThrownBy(() -> write.remove("b")).isInstanceOf(LimitExceededException.class);
    assertThat(write.commit()).isTrue();
    map.set("aa", large);
    assertThatThrownBy(() -> map.getByPrefix("a")).isInstanceOf(LimitExceededException.class);
    for (int i = 0; i < 10_000; i++) {
      map.set("k" + i, "");
    }
    assertThat(map.getByPrefix("k")).hasSize(10_000);
    map.set("k", "");
    assertThatThrownBy(() -> map.getByPrefix("k")).isInstanceOf(LimitExceededException.class);
  }

  @Test
  void anOldGroupRefusesATransactionWithoutEffect() {
    process.version = 2;
    assertThatThrownBy(map.transaction().put("a", "v")::commit)
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("quorate version 3");
    assertThat(map.getByPrefix("")).isEmpty();
    process.version = 3;
    assertThat(map.transaction().put("a", "v").commit()).isTrue();
  }

  @Test
  void transactionsAndOtherWritesKeepTheirOrder() {
    process.latency = Duration.ofMillis(5);
    process.readLatency = Duration.ofMillis(5);
    var first = map.transaction().put("k", "first").commitAsync();
    var last = map.setAsync("k", "last");
    var value = map.getAsync("k");

    process.advance(Duration.ofMillis(5));
    assertThat(first).isCompletedWithValue(true);
    assertThat(last).isCompleted();
    assertThat(value).isCompletedWithValue("last");
  }
}
