// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.OtherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses up all memory of another JVM. */
@Tag("thorough")
final class ExhaustedMemoryTest {
  @TempDir
  private Path directory;

  /** Runs the check in this JVM. */
  public static void main(String[] arguments) throws Exception {
    MisbehavingApplications.exhaustedMemory(MemorySurroundings::new).body().run();
  }

  /** G1 needs three full collections for each failed allocation, so it gets three times as long. */
  static List<Arguments> collectors() {
    return List.of(Arguments.of("Serial", 3), Arguments.of("G1", 9));
  }

  @ParameterizedTest
  @MethodSource("collectors")
  @DisplayName("after a lack of memory, each server continues or reports that it has stopped")
  void otherJvm(String collector, int minutes) throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    Process jvm = OtherJvm.running(
            ExhaustedMemoryTest.class,
            "-Xmx64m",
            "-XX:+Use" + collector + "GC",
            // An idle machine reaches the overhead limit. With these values a busy one does too.
            "-XX:GCTimeLimit=50",
            "-XX:GCHeapFreeLimit=5")
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
    try {
      assertThat(jvm.waitFor(minutes, TimeUnit.MINUTES))
          .as("the other JVM ends")
          .isTrue();
      assertThat(jvm.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      jvm.destroyForcibly();
    }
  }
}
