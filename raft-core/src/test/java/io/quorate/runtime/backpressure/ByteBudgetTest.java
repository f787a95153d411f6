// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.OverloadedException;
import io.quorate.runtime.read.PendingWatch;
import io.quorate.runtime.read.Watches;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ByteBudgetTest {
  private final ByteBudget budget = new ByteBudget(100);

  @Test
  @DisplayName("a budget reserves bytes up to its limit")
  void limit() {
    assertThat(budget.take(60)).isTrue();
    assertThat(budget.take(40)).isTrue();
    assertThat(budget.take(1)).isFalse();
    assertThat(budget.taken()).isEqualTo(100);
  }

  @Test
  @DisplayName("a refused reservation holds nothing, and freed bytes can be reserved again (R20)")
  void refusedReservation() {
    assertThat(budget.take(60)).isTrue();
    for (int i = 0; i < 3; i++) {
      assertThat(budget.take(41)).isFalse();
    }
    assertThat(budget.take(40)).isTrue();
    budget.giveBack(60);
    assertThat(budget.take(60)).isTrue();
  }

  @Test
  @DisplayName("an item larger than the limit passes if nothing else waits (R20)")
  void largeItem() {
    assertThat(budget.take(1_000)).isTrue();
    assertThat(budget.take(1)).isFalse();
    budget.giveBack(1_000);
    assertThat(budget.take(1)).isTrue();
    assertThat(budget.take(1_000)).isFalse();
  }

  @Test
  @DisplayName("watches leave half of the server's budget to other requests")
  void watchesOfAllGroups() {
    ByteBudget requests = new ByteBudget(1 << 20, new SharedBudget(4 * PendingWatch.WEIGHT));
    ByteBudget ofWatches = new ByteBudget(1 << 19);
    Watches.create(Optional::empty, ofWatches, requests, 0, 1);
    Watches.create(Optional::empty, ofWatches, requests, 0, 1);
    assertThatThrownBy(() -> Watches.create(Optional::empty, ofWatches, requests, 0, 1))
        .isInstanceOf(OverloadedException.class);
    assertThat(requests.take(256)).isTrue();
  }
}
