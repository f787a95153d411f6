// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.fixtures.ChildProcess;
import io.quorate.testing.OtherJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses up all memory of another JVM. */
@Tag("thorough")
final class ExhaustedMemoryTest {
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
    ProcessBuilder jvm = OtherJvm.running(
        ExhaustedMemoryTest.class,
        "-Xmx64m",
        "-XX:+Use" + collector + "GC",
        // An idle machine reaches the overhead limit. With these values a busy one does too.
        "-XX:GCTimeLimit=50",
        "-XX:GCHeapFreeLimit=5");
    ChildProcess.run(jvm, Duration.ofMinutes(minutes));
  }
}
