// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.driver;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class NamedPartTest {
  @Test
  void aMemberAfterADotGetsItsRightName() {
    assertThatThrownBy(() -> new NamedPart("Codec.utf8")).hasMessageEndingWith("as Codec#utf8");
    assertThatThrownBy(() -> new NamedPart("com.acme.Seat.CODEC"))
        .hasMessageEndingWith("as com.acme.Seat#CODEC");
  }
}
