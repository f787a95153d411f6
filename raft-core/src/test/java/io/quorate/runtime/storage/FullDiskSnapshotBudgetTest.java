// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.GroupId;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FullDiskSnapshotBudgetTest {
  private final FullDiskSnapshotBudget budget = new FullDiskSnapshotBudget();
  private final Set<Integer> lapsed = new HashSet<>();
  private long free = FullDiskSnapshotBudget.FLOOR_BYTES + 100;

  private boolean claim(int group, long bytes) {
    try {
      budget.claim(new GroupId(group), bytes, free, () -> lapsed.contains(group));
      return true;
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("needs " + bytes + " more bytes");
      return false;
    }
  }

  @Test
  @DisplayName("the snapshots of all groups together leave the floor to the log")
  void sharesTheSpace() {
    assertThat(claim(1, 60)).isTrue();
    assertThat(claim(2, 41)).isFalse();
    assertThat(claim(3, 40)).isTrue();
    assertThat(claim(4, 1)).isFalse();
  }

  @Test
  @DisplayName("a transfer renews its claim with each chunk, and loses it if the space is gone")
  void renewsAClaim() {
    assertThat(claim(1, 100)).isTrue();
    free -= 30;
    assertThat(claim(1, 70)).isTrue();
    free -= 1;
    assertThat(claim(1, 70)).isFalse();
    assertThat(claim(2, 69)).isTrue();
  }

  @Test
  @DisplayName("another group gets the space of a claim that has lapsed or is released")
  void endsAClaim() {
    assertThat(claim(1, 100)).isTrue();
    lapsed.add(1);
    assertThat(claim(2, 100)).isTrue();
    budget.release(new GroupId(2));
    assertThat(claim(3, 100)).isTrue();
  }

  @Test
  @DisplayName("a stored snapshot that needs no further space is welcome below the floor")
  void needsNothing() {
    free = 0;
    assertThat(claim(1, 0)).isTrue();
  }
}
