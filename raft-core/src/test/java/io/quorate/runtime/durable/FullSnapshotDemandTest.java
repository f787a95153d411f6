// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.SnapshotNeed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FullSnapshotDemandTest {
  @Test
  @DisplayName("the long pause after a slow copy has failed ends if the quorum needs the copy")
  void urgentCopy() {
    FullSnapshotDemand demand = new FullSnapshotDemand();
    demand.take(0);
    demand.onFailed(1000, 30);

    demand.add(new SnapshotNeed.Copy(5), 1029, () -> true);
    demand.add(new SnapshotNeed.Copy(5), 4999, () -> false);
    assertThat(demand.isOpen()).isFalse();
    demand.add(new SnapshotNeed.Copy(5), 1030, () -> true);
    assertThat(demand.isOpen()).isTrue();
  }

  @Test
  @DisplayName("only a damaged copy is written again at the same index, and only once")
  void replacement() {
    FullSnapshotDemand demand = new FullSnapshotDemand();
    demand.onWritten(5);
    demand.add(new SnapshotNeed.Copy(5), 0, () -> false);
    demand.add(new SnapshotNeed.Compaction(), 0, () -> false);
    assertThat(demand.isOpen()).isFalse();

    demand.add(new SnapshotNeed.Replacement(), 0, () -> false);
    assertThat(demand.isOpenAt(5)).isTrue();
    demand.take(0);
    assertThat(demand.isOpen()).isFalse();
  }
}
