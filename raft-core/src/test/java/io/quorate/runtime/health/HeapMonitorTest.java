// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.StateSize;
import org.junit.jupiter.api.Test;

class HeapMonitorTest {
  private static final NodeId SELF = NodeId.of("a");
  private static final long MIB = 1 << 20;
  private final HeapMonitor heap = new HeapMonitor(100 * MIB);

  private static StateSize needing(long mebibytes) {
    return new StateSize(1, mebibytes * MIB / 2, mebibytes * MIB);
  }

  @Test
  void countsTheLastSizeOfEachRunningGroup() {
    heap.onSize(GroupId.FIRST, needing(70));
    heap.onSize(GroupId.FIRST, needing(50));
    assertThat(heap.find(SELF)).isNull();

    heap.onSize(new GroupId(7), needing(40));
    assertThat(heap.find(SELF).kind()).isEqualTo("heap-low");
    assertThat(heap.find(SELF).toString()).contains("-Xmx136m");

    heap.onSize(GroupId.FIRST, StateSize.NONE);
    assertThat(heap.find(SELF)).isNull();
  }
}
