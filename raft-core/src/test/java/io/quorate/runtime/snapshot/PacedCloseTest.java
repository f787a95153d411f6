// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.runtime.pace.PacedOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The pace on real threads and files. */
@Timeout(60)
class PacedCloseTest {
  private static final NodeId A = NodeId.of("a");
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(50))
      .snapshots(SnapshotPolicy.builder().everyBytes(3000).build())
      .build();

  private final CompletableFuture<Thread> writer = new CompletableFuture<>();
  private volatile boolean isReleased;

  /** Has an endless snapshot, whose steps take time even on the fastest disk. */
  private final class Machine implements StateMachine<String, String>, StateMachine.Capture {
    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public Capture snapshot() {
      return this;
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no test restores this state");
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      writer.complete(Thread.currentThread());
      byte[] step = new byte[PacedOutput.STEP_BYTES];
      while (true) {
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        out.write(step);
      }
    }

    @Override
    public void close() {
      isReleased = true;
    }
  }

  @Test
  @DisplayName("a node closes while its snapshot pauses, and leaves no unfinished file")
  void closes(@TempDir Path data) throws Exception {
    try (RaftNode<String, String> node = RaftNode.builder(new Machine(), Codec.utf8())
        .config(CONFIG)
        .transport(new MemoryNetwork().transport(A))
        .dataDirectory(data)
        .bootstrap(List.of(A))
        .start()) {
      node.propose("x".repeat(3000)).get();
      Thread thread = writer.get();
      Await.until(node, () -> {
        node.propose("keeps the log busy").get();
        return Stream.of(thread.getStackTrace()).anyMatch(PacedCloseTest::isPause);
      });
    }

    assertThat(isReleased).isTrue();
    try (Stream<Path> files = Files.list(data.resolve("snapshots"))) {
      assertThat(files.map(Path::toString)).noneMatch(name -> name.contains(".tmp"));
    }
  }

  private static boolean isPause(StackTraceElement frame) {
    return frame.getClassName().equals(PacedOutput.class.getName())
        && frame.getMethodName().equals("pause");
  }
}
