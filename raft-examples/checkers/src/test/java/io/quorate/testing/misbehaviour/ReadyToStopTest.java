// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.model.NodeId;
import io.quorate.testing.OtherJvm;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** A server may have to stop without memory, and a class that fails to initialize stays broken. */
final class ReadyToStopTest {
  private static final String BEGIN = "the server stops now";

  /** Uses no {@link Cluster}, which would initialize some of the classes itself. */
  public static void main(String[] arguments) throws Exception {
    NodeId id = NodeId.of("n1");
    Server server = new Server(id, new MemorySurroundings(), Timing.STEADY.config());
    server.bootstrap(List.of(id));
    while (!server.isLeader()) {
      server.node().campaign();
      LockSupport.parkNanos(10_000_000);
    }
    server.node().propose("first").join();
    server.node().read(() -> 0).join();
    server.trigger().set(UserCode.APPLY, Misbehaviour.ERROR);

    System.out.println(BEGIN);
    for (int i = 0; i < 2; i++) {
      CompletableFuture.allOf(
              server.node().propose(JournalStateMachine.MARK + i),
              server.node().propose("behind " + i),
              server.node().read(() -> 0))
          .exceptionally(failure -> null)
          .join();
      while (!server.hasFailed()) {
        LockSupport.parkNanos(1_000_000);
      }
    }
    System.exit(0);
  }

  @Test
  void aStopRunsNoStaticInitializerOfTheLibrary() throws Exception {
    ProcessBuilder jvm = OtherJvm.running(ReadyToStopTest.class, "-Xlog:class+init");
    String log = ChildProcess.run(jvm, Await.LIMIT);

    assertThat(log).contains("Initializing 'io/quorate/core/api/StopReason'");
    assertThat(log.substring(log.indexOf(BEGIN)).lines())
        .filteredOn(line -> line.contains("Initializing 'io/quorate/"))
        // That thread checks the health at its own times, and takes no part in the stop.
        .filteredOn(line -> !line.contains("event-log"))
        .allMatch(line -> line.contains("(no method)"));
  }
}
