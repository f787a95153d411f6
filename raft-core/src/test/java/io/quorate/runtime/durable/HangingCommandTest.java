// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator skips the entry that a server names, so it must be the one that hangs. */
@Tag("slow")
class HangingCommandTest {
  private final Journal journal = new Journal();
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private final AtomicLong heard = new AtomicLong();
  private final RaftNode<String, String> node;

  HangingCommandTest(@TempDir Path data) throws IOException {
    NodeId self = NodeId.of("a");
    node = RaftNode.builder(journal, Codec.utf8())
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .config(RaftConfig.builder().maxApplyStall(Duration.ofSeconds(2)).build())
        .bootstrap(List.of(self))
        .listener(new RaftListener() {
          @Override
          public void onApplyStalled(long index) {
            heard.set(index);
          }
        })
        .start();
    node.campaign();
  }

  @AfterEach
  void close() {
    end.complete(true);
    node.close();
  }

  private Finding awaitFinding(String words) {
    Await.until(node, () -> node.health().findings().toString().contains(words));
    return node.health().findings().get(0);
  }

  @Test
  @DisplayName("the finding, the status and the listener name the entry inside a batch")
  void insideBatch() {
    CompletableFuture<Boolean> hangs = new CompletableFuture<>();
    journal.onCall = call -> {
      if (call.equals("endless")) {
        hangs.complete(true);
        end.join();
      }
    };
    node.propose("first").join();
    for (int i = 0; i < 40; i++) {
      var _ = node.propose(i == 30 ? "endless" : "innocent");
    }
    hangs.join();
    long endless = journal.begun;

    assertThat(awaitFinding("has worked on entry " + endless + " ").advice())
        .contains("\"A poison command stops a server\" in docs/operate/recovery.md");
    Await.until(node, () -> node.status().stalledIndex() == endless && heard.get() == endless);
  }

  @Test
  @DisplayName("the finding blames no entry that waits behind a query")
  void behindQuery() {
    CompletableFuture<Boolean> isReading = new CompletableFuture<>();
    var _ = node.read(() -> isReading.complete(true) && end.join());
    isReading.join();
    var _ = node.propose("innocent");

    Finding finding = awaitFinding("has let commands wait");
    assertThat(finding.problem()).doesNotContain("entry");
    assertThat(finding.advice()).contains("query").doesNotContain("poison");
  }
}
