// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class VersionsTest {
  private static final Versions FIRST_RELEASE = new Versions(1, 1);

  @Test
  @DisplayName("a release that supports more versions speaks version 1 with the first release")
  void olderEnd() {
    Versions later = new Versions(1, 3);
    assertThat(later.newestCommon(FIRST_RELEASE)).isEqualTo(1);
    assertThat(FIRST_RELEASE.newestCommon(later)).isEqualTo(1);
    assertThat(later.newestCommon(new Versions(2, 5))).isEqualTo(3);
  }

  @Test
  @DisplayName("releases without a common version do not speak")
  void noCommonVersion() {
    assertThat(new Versions(2, 3).newestCommon(FIRST_RELEASE)).isZero();
    assertThat(FIRST_RELEASE.newestCommon(new Versions(2, 3))).isZero();
    assertThat(FIRST_RELEASE.newestCommon(new Versions(0, 0))).isZero();
  }
}
