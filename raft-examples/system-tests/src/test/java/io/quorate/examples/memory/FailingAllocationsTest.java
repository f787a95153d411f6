// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A full heap strikes only a few lines, and other ones each time. This test strikes each one.
 *
 * <p>A Java agent throws the errors. It covers Quorate and the collections, futures and timers that
 * it calls. It leaves out {@code java.lang}, Netty's channels, and the loading and initialization
 * of classes. The test leaves out the start, {@code close()}, replication, and the server's side of
 * a client's request. A client that meets the error in its first requests must work afterwards. So
 * must the links of a server that meets it while a peer restarts. Neither uses TLS or host names.
 */
@Tag("thorough")
final class FailingAllocationsTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"node", "peer", "client"})
  @DisplayName("futures complete and links recover, wherever the memory runs out")
  void failingAllocations(String part) throws IOException, InterruptedException {
    run(
        AllocationAgent.option(directory),
        "-XX:TieredStopAtLevel=1", // C2 has its own code for Arrays.copyOf.
        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
        "-Dmemory.depth=" + System.getProperty("memory.depth", "1"),
        "-Dmemory.places=" + Integer.getInteger("memory.places", Integer.MAX_VALUE),
        AllocationSearch.class.getName(),
        part,
        System.getProperty("memory.failures", "2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "network"})
  @DisplayName("a thread survives its first wait for memory")
  void fullHeap(String part) throws IOException, InterruptedException {
    run("-Xmx16m", "-XX:-UseTLAB", FullHeap.class.getName(), part);
  }

  private void run(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder jvm = Jvm.with("-XX:+UseSerialGC").running(List.of(arguments));
    System.out.print(ChildProcess.run(jvm, Duration.ofMinutes(9)));
  }
}
