// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Campaigns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The search for lost liveness. {@code -Dliveness=1..1000000} chooses the seeds. */
@Tag("clockless")
class LivenessTest {
  @Test
  @DisplayName("M41: while a majority runs, a leader is elected and commits")
  void search() throws IOException {
    LivenessMain search =
        LivenessMain.search(System.getProperty("liveness", Campaigns.size("1..1000", "1..200000")));

    assertThat(search.failed).isEmpty();
    assertThat(search.excused.values().stream().mapToLong(Long::longValue).sum())
        .as("excused histories")
        .isLessThanOrEqualTo(
            search.served.values().stream().mapToLong(Long::longValue).sum() / 4);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("the manual names each case in which the search demands no leader")
  void excuses(Excuse excuse) throws IOException {
    assertThat(Files.readString(Path.of("../../docs/understand", excuse.page)))
        .contains(excuse.words);
  }
}
