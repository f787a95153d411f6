// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SmallDiskTest {
  @Test
  void onlyARunnerThatIsNotRootUsesSudo() {
    Map<String, String> github = Map.of("GITHUB_ACTIONS", "true");
    assertThat(SmallDisk.asRoot(github, "runner", "mount")).containsExactly("sudo", "-n", "mount");
    assertThat(SmallDisk.asRoot(github, "root", "mount")).containsExactly("mount");
    assertThat(SmallDisk.asRoot(Map.of(), "ann", "mount")).containsExactly("mount");
  }
}
