// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckpointPaceTest {
  /** Returns the checkpoints between the indexes 100 and 108, if each takes a second. */
  private static List<Long> checkpoints(Duration budget) {
    CheckpointPace pace = new CheckpointPace(100, 108, budget);
    List<Long> all = new ArrayList<>();
    for (long index = pace.nextAfter(100); index < 108; index = pace.nextAfter(index)) {
      all.add(index);
      pace.onMeasured(Duration.ofSeconds(1).toNanos());
    }
    return all;
  }

  @Test
  void aSmallBudgetIsSpreadOverTheWholeLog() {
    assertThat(checkpoints(Duration.ofSeconds(4))).containsExactly(101L, 102L, 104L, 106L);
  }

  @Test
  void aLargeBudgetTestsEachEntryOnce() {
    assertThat(checkpoints(Duration.ofSeconds(Long.MAX_VALUE))).hasSize(7).doesNotHaveDuplicates();
  }

  @Test
  void noBudgetGivesNoCheckpoint() {
    assertThat(checkpoints(Duration.ZERO)).isEmpty();
  }
}
