// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.testing.OtherJvm;
import org.junit.jupiter.api.Test;

/** A server may have to stop without memory, and a class that fails to initialize stays broken. */
final class ReadyToStopTest {
  /** Ends the JVM while its servers run. */
  public static void main(String[] arguments) throws Exception {
    Cluster unused = new Cluster(new MemorySurroundings(), Timing.FAILOVER);
    System.exit(0);
  }

  @Test
  void aRunningServerHasInitializedTheClassesOfItsStop() throws Exception {
    ProcessBuilder jvm = OtherJvm.running(ReadyToStopTest.class, "-Xlog:class+init");
    assertThat(ChildProcess.run(jvm, Await.LIMIT).lines().filter(line -> line.contains("quorate")))
        .anyMatch(line -> line.contains("Initializing 'io/quorate/core/api/StopReason'"))
        .anyMatch(line -> line.contains("Initializing 'io/quorate/core/api/StopReason$Remedy'"))
        .anyMatch(line -> line.contains("Initializing 'io/quorate/text/Printable'"));
  }
}
