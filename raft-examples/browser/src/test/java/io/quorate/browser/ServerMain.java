// SPDX-License-Identifier: Apache-2.0
package io.quorate.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A server with the structures in group 1 and counters in its other groups. Its arguments are its
 * id, the seeds, its directory and the number of groups. It obeys the lines of its input.
 */
final class ServerMain {
  private final Map<Long, RaftNode<Long, Long>> nodes = new HashMap<>();
  private final Semaphore places = new Semaphore(100);
  private @Nullable Structures structures;
  private volatile boolean isSlow;

  public static void main(String[] args) throws IOException {
    NodeId self = NodeId.of(args[0]);
    var seeds = NodeAddress.parseSeeds(args[1]);
    int groups = Integer.parseInt(args[3]);
    RaftServer server = RaftServer.builder()
        .transport(
            NettyTransport.builder("orders", self).listen(seeds.get(self)).build())
        .dataDirectory(Path.of(args[2]))
        .openAdministration(true)
        .seeds(seeds)
        .start();
    ServerMain main = new ServerMain();
    for (long group = 0; group < groups; group++) {
      if (group == 1) {
        main.structures = Structures.start(server, group);
      } else {
        main.nodes.put(
            group, server.node(group, main.new Counter(), Codec.int64()).start());
      }
      // A thousand elections at once can overwhelm a slow machine.
      while (group % 125 == 124
          && main.nodes.values().stream().anyMatch(node -> node.status().leader() == null)) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
    var _ = Executors.newSingleThreadScheduledExecutor()
        .scheduleAtFixedRate(main::write, 0, 20, TimeUnit.MILLISECONDS);
    new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(main::obey);
    Runtime.getRuntime().halt(0);
  }

  private void write() {
    RaftNode<Long, Long> node = nodes.get(0L);
    for (int i = 0; i < 4 && node.status().role() == RaftRole.LEADER && places.tryAcquire(); i++) {
      var _ = node.propose(1L).whenComplete((applied, failure) -> places.release());
    }
  }

  private void obey(String line) {
    String[] words = line.split(" ", 2);
    switch (words[0]) {
      case "slow" -> isSlow = Boolean.parseBoolean(words[1]);
      case "close" -> nodes.get(Long.valueOf(words[1])).close();
      case "campaign" -> requireNonNull(structures).election("billing").campaign(words[1]);
      case "lock" -> {
        var _ = requireNonNull(structures)
            .leasedLock(words[1])
            .withLabel("<b>worker</b>")
            .withLease(Duration.ofHours(1))
            .acquireAsync();
      }
      default -> throw new IllegalArgumentException(line);
    }
  }

  private final class Counter implements StateMachine<Long, Long> {
    private long value;

    @Override
    public Long apply(Entry<Long> entry) {
      if (isSlow) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
      }
      return value += entry.command();
    }
  }
}
