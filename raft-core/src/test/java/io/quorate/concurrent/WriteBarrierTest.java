// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WriteBarrierTest {
  private final WriteBarrier barrier = new WriteBarrier();

  @Test
  @DisplayName("a wait ends exactly when its earlier writes have ended, in any order and way")
  @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
  void waitsForEarlierWritesOnly() {
    Random random = new Random(1);
    List<CompletableFuture<Void>> open = new ArrayList<>();
    Map<CompletableFuture<Void>, List<CompletableFuture<Void>>> waits = new HashMap<>();
    for (int step = 0; step < 3000; step++) {
      int choice = random.nextInt(7);
      if (choice < 2) {
        open.add(barrier.track(new CompletableFuture<>()));
      } else if (choice < 4) {
        waits.put(barrier.earlierWrites(), List.copyOf(open));
      } else if (!open.isEmpty()) {
        CompletableFuture<Void> write = open.remove(random.nextInt(open.size()));
        var _ = random.nextBoolean() ? write.complete(null) : write.cancel(false);
      }
      waits.forEach((wait, earlier) -> {
        assertThat(wait.isDone()).isEqualTo(earlier.stream().allMatch(CompletableFuture::isDone));
        assertThat(wait.isCompletedExceptionally()).isFalse();
      });
      waits.keySet().removeIf(CompletableFuture::isDone);
    }
  }
}
