// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackSizeTest {
  /** Applies a command that recurses so many times, and prints the result. */
  static final class Descent {
    private Descent() {}

    public static void main(String[] arguments) throws IOException {
      NodeId self = NodeId.of("a");
      StateMachine<Long, Long> machine = entry -> descend(entry.command());
      try (var node = RaftNode.builder(machine, Codec.int64())
          .transport(new MemoryNetwork().transport(self))
          .storage(MemoryLogStorage.create())
          .config(Steady.ALONE)
          .bootstrap(List.of(self))
          .start()) {
        System.out.println(
            "reached " + node.propose(Long.valueOf(arguments[0])).join().result());
      }
    }

    private static long descend(long frames) {
      return frames == 0 ? 0 : 1 + descend(frames - 1);
    }
  }

  @Tag("thorough")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the JDK does not know the command line")
  @ParameterizedTest
  @CsvSource({"-Xss128m, -Dnone, 1000000", "-Dnone, -Xss128m, 1000000", "-Xss1m, -Dnone, 60000"})
  void applyHasItsStackInARuntimeWithoutManagement(String option, String variable, long frames)
      throws Exception {
    ProcessBuilder jvm = Jvm.quick(option, "--limit-modules=java.logging,jdk.jfr,jdk.unsupported")
        .running(Descent.class, frames);
    jvm.environment().put("JAVA_TOOL_OPTIONS", variable);

    assertThat(ChildProcess.run(jvm, Await.LIMIT)).contains("reached " + frames);
  }

  @ParameterizedTest
  @CsvSource({
    "java -Xmx1g Main, 0",
    "-Xss2000000, 2000000",
    "-Xss512k -Xss256K, 524288",
    "-Xss1m -Xss16M -Xss, 16777216",
    "-Xss1G, 1073741824",
    "Main -Xss9999999999999g, 1073741824"
  })
  void readsTheOption(String text, long bytes) {
    assertThat(StackSize.largestIn(text)).isEqualTo(bytes);
  }
}
