// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskGrowthTest {
  @Test
  void countsACopyAtItsPeakButNoHardLink(@TempDir Path directory) throws IOException {
    Path table = Files.write(directory.resolve("table"), new byte[1000]);
    Path older = Files.copy(table, directory.resolve("older"));
    DiskGrowth growth = new DiskGrowth(directory);

    Files.createLink(directory.resolve("link"), table);
    assertThat(growth.sample()).isZero();
    Path copy = Files.copy(table, directory.resolve("copy"));
    Files.delete(older);
    assertThat(growth.sample()).isEqualTo(1000);
    Files.delete(copy);
    assertThat(growth.sample()).isEqualTo(1000);
  }
}
