// SPDX-License-Identifier: Apache-2.0
package io.quorate.backup.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SyncingOutputTest {
  @Test
  @DisplayName("a backup is synced every 4 MiB, and when it is flushed")
  void syncsInSteps() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    List<Integer> mebibytes = new ArrayList<>();
    OutputStream out = new SyncingOutput(file, () -> mebibytes.add(file.size() >> 20));
    for (int i = 0; i < 9; i++) {
      out.write(new byte[1 << 20]);
    }
    out.flush();
    out.flush();

    assertThat(mebibytes).containsExactly(4, 8, 9);
  }
}
