// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Jvm;
import io.quorate.structures.state.StructuresMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SmallHeapTest {
  @Test
  void aStateThatFillsMostOfTheHeapIsRestoredAndTheLimitsGetOneWarning(@TempDir Path directory)
      throws Exception {
    VirtualProcess process = new VirtualProcess();
    for (int i = 0; i < 4000; i++) {
      process.structures.map("m").set("k" + i, "x".repeat(10_000));
    }
    Path snapshot = Files.write(directory.resolve("snapshot"), process.snapshot());
    assertThat(Jvm.run(SmallHeapTest.class, "-Xmx64m", "-Dsnapshot=" + snapshot))
        .containsOnlyOnce("too much for this heap");
  }

  public static void main(String[] arguments) throws IOException {
    StructuresMachine machine = new StructuresMachine(null);
    for (int i = 0; i < 2; i++) {
      try (InputStream in = Files.newInputStream(Path.of(System.getProperty("snapshot")))) {
        machine.restore(in);
      }
    }
  }
}
