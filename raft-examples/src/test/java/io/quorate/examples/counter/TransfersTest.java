// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Transfers between processes. No pause of the machine outlasts their election timeout. */
@Tag("thorough")
class TransfersTest {
  private static final int TRANSFERS = 30;

  @RegisterExtension
  private final ServerProcesses servers =
      new ServerProcesses(List.of("--election-timeout", "PT4S"));

  @Test
  @DisplayName("the leadership moves many times under load, each time at the first attempt")
  void handsOver() {
    servers.startLoad();

    for (int i = 0; i < TRANSFERS; i++) {
      assertThat(servers.run("transfer", servers.follower().value())).isZero();
      servers.awaitAdditions(5);
    }

    servers.endLoadAndCheck();
  }
}
