// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Jvm;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.text.LogQueue;
import io.quorate.text.SafeLogger;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers and holders in a process whose log nobody reads. */
@Tag("thorough")
class BlockedLogTest {
  @Test
  void serversGoOnAndHoldersLearnOfEachLoss() throws Exception {
    String output = Jvm.run(BlockedLogTest.class, "-Dorg.slf4j.simpleLogger.defaultLogLevel=info");
    assertThat(output.replaceAll("(?m)^.*flood\\R", ""))
        .containsSubsequence("is lost", "lonely reports", "lines dropped here", "the last line");
  }

  public static void main(String[] arguments) throws Exception {
    SafeLogger log = SafeLogger.of(BlockedLogTest.class);
    Servers servers = new Servers(Structures.builder().lease(Duration.ofSeconds(3)));
    Site site = new Site(Site.Place.REMOTE);
    List<NodeId> ids = List.of(NodeId.of("lonely"), NodeId.of("missing"));
    Structures lonely = Structures.builder()
        .start(node -> node.transport(new MemoryNetwork().transport(ids.get(0)))
            .storage(MemoryLogStorage.create())
            .bootstrap(ids));
    AtomicInteger services = new AtomicInteger();
    for (String name : List.of("a", "b", "c")) {
      servers.first.election(name).campaign("first", fence -> {
        services.incrementAndGet();
        return services::decrementAndGet;
      });
    }
    Await.until(() -> services.get() == 3);
    CompletableFuture<Void> free = new CompletableFuture<>();
    CompletableFuture<Void> counted = new CompletableFuture<>();
    System.setErr(new PrintStream(System.err, true) {
      @Override
      public void println(String line) {
        free.join();
        super.println(line);
        if (line.contains("lines dropped here")) {
          counted.complete(null);
        }
      }
    });

    servers.cluster.isolate(servers.first.node().id());
    Await.until(() -> services.get() == 0);

    servers.leader.node().snapshot().join();
    assertThat(servers.second.counter("c").incrementAndGet()).isOne();
    site.server.node().snapshot().join();
    assertThat(site.subject.counter("c").incrementAndGet()).isOne();
    site.server.node().close();
    Await.until(() -> !lonely.node().health().findings().isEmpty());
    lonely.close();
    site.close();
    servers.close();

    LogQueue.run(() -> Collections.nCopies(11_000, "flood").forEach(log::info));
    free.complete(null);
    counted.join();
    LogQueue.run(() -> log.info("the last line"));
    System.exit(0);
  }
}
