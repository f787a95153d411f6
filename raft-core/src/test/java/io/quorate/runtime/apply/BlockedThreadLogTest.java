// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockedThreadLogTest {
  private static final long SECOND = 1_000_000_000;

  private long index = 7;
  private long now;
  private final BlockedThreadLog log = new BlockedThreadLog("n1", () -> index);

  private List<String> linesWithin(int seconds, Runnable betweenSamples) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < 2 * seconds; i++) {
      now += SECOND / 2;
      SafeLogger.redirect(lines::add, () -> log.sample(now));
      betweenSamples.run();
    }
    return lines;
  }

  @Test
  @DisplayName("a blocked thread is logged after three seconds, and then once a minute")
  void boundedRate() {
    log.watch();
    assertThat(linesWithin(3, () -> {})).isEmpty();
    assertThat(linesWithin(1, () -> {})).singleElement().asString().contains("3 s", "entry 7");
    log.watch();
    assertThat(linesWithin(150, () -> {})).hasSize(2);
  }

  @Test
  @DisplayName("a backlog, many queries, a paused process and an idle thread are not logged")
  void notBlocked() {
    log.watch();
    assertThat(linesWithin(10, () -> index++)).isEmpty();
    assertThat(linesWithin(10, log::watch)).isEmpty();
    assertThat(linesWithin(1, () -> now += 60 * SECOND)).isEmpty();
    log.unwatch();
    assertThat(linesWithin(10, () -> {})).isEmpty();
    assertThat(log.deadline()).isEqualTo(Long.MAX_VALUE);
  }

  /** Three idle nodes whose threads block for ever. */
  static final class Blocking {
    private static final Semaphore NEVER = new Semaphore(0);

    private Blocking() {}

    public static void main(String[] args) throws IOException {
      Semaphore attached = new Semaphore(0);
      RaftNode<String, String> staged = start(entry -> {
        attached.acquireUninterruptibly();
        return "";
      });
      CompletableFuture<?> stage = staged.propose("").thenRun(Blocking::inStage);
      attached.release();
      CompletableFuture.allOf(
              stage,
              start(entry -> inCommand()).propose(""),
              start(entry -> "").read(Blocking::inQuery))
          .join();
    }

    private static RaftNode<String, String> start(StateMachine<String, String> machine)
        throws IOException {
      NodeId id = NodeId.of("n1");
      return RaftNode.builder(machine, Codec.utf8())
          .transport(new MemoryNetwork().transport(id))
          .storage(MemoryLogStorage.create())
          .seeds(Map.of(id, ""))
          .start();
    }

    private static void inStage() {
      NEVER.acquireUninterruptibly();
    }

    private static String inCommand() {
      NEVER.acquireUninterruptibly();
      return "";
    }

    private static String inQuery() {
      NEVER.acquireUninterruptibly();
      return "";
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("the log of a real process has the stacks of a stage, a command and a query")
  void stacks(@TempDir Path directory) throws Exception {
    try (ChildProcess process =
        ChildProcess.start(Jvm.quick().running(Blocking.class), directory.resolve("log"))) {
      String output = Await.value(
          process::output,
          text -> Stream.of("inStage(", "inCommand(", "inQuery(").allMatch(text::contains));
      assertThat(output.lines())
          .filteredOn(line -> line.contains("has been blocked"))
          .hasSize(3);
    }
  }
}
