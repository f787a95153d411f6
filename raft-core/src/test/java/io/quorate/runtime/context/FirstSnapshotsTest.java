// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.SnapshotPolicy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstSnapshotsTest {
  @Test
  void onlyAPolicyThatKeepsTheWholeLogAndHasNotChosenGetsTheWarning() {
    SnapshotPolicy onDemand = SnapshotPolicy.ON_DEMAND;
    assertThat(List.of(
            onDemand, SnapshotPolicy.builder().trailingEntries(Long.MAX_VALUE).build()))
        .allMatch(FirstSnapshots::needsChoice);
    assertThat(List.of(
            SnapshotPolicy.DEFAULT,
            onDemand.toBuilder().every(Duration.ofDays(1)).build(),
            onDemand.toBuilder().joinBySnapshot(true).build(),
            onDemand.toBuilder().joinBySnapshot(false).build()))
        .noneMatch(FirstSnapshots::needsChoice);
  }
}
