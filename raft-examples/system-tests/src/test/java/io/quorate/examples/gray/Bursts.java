// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import static io.quorate.examples.gray.LocalServers.SMALL;

import io.quorate.RaftNode;
import io.quorate.examples.gray.ContentionRow.Measurement;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** The rows in which callers offer more than the servers can take at once. */
final class Bursts {
  private static final int SECONDS = 60;
  private static final int TRANSFER_SECOND = 3;
  private static final int COMMAND_MILLIS = 20;
  private static final int PER_SECOND = 3 * 1000 / COMMAND_MILLIS;

  private Bursts() {}

  /** Offers three times the capacity for a minute, and then looks at what is left of it. */
  static Measurement overload(ContentionRow row) throws Exception {
    LocalServers servers = new LocalServers(3).start(3, node -> node).awaitService();
    RaftNode<Bytes, Long> node = servers.nodes.get(row == ContentionRow.BURST_LEADER ? 0 : 1);
    Function<Bytes, CompletableFuture<?>> entrance = row == ContentionRow.BURST_CLIENT
        ? LocalServers.client(servers.port(0))::propose
        : node::propose;
    Supplier<CompletableFuture<?>> slow =
        () -> entrance.apply(LocalServers.costing(COMMAND_MILLIS));
    long before = new Outcomes().send(10, 20, () -> entrance.apply(SMALL)).longestMillis();
    System.out.println(); // The next row may start.
    AtomicLong peak = new AtomicLong();
    Recorder.repeat(100, () -> peak.accumulateAndGet(servers.backlog(), Math::max));

    Outcomes burst = new Outcomes().send(TRANSFER_SECOND * PER_SECOND, PER_SECOND, slow);
    CompletableFuture<String> transfer = row == ContentionRow.BURST_TRANSFER
        ? node.transferLeadership(node.id())
            .handle((leader, failure) -> failure == null ? "" : "; " + failure)
        : CompletableFuture.completedFuture("");
    burst.send((SECONDS - TRANSFER_SECOND) * PER_SECOND, PER_SECOND, slow);
    long succeeded = burst.succeededSoFar();
    long end = System.nanoTime();
    Thread.sleep(500); // The last requests are still on their way to the log.
    long admitted = peak.getAndSet(0);

    while (servers.backlog() > 0 && System.nanoTime() - end < Await.LIMIT.toNanos()) {
      Thread.sleep(50);
    }
    double drainSeconds = (System.nanoTime() - end) / 1e9;
    Thread.sleep(500);
    Outcomes after = new Outcomes().send(10, 20, () -> entrance.apply(SMALL));

    int offered = SECONDS * PER_SECOND;
    double used = 100 * succeeded / (SECONDS * servers.capacity());
    double unknown = 100.0 * burst.unknown() / offered;
    // The peak under load may lie between two samples.
    boolean hasEnded = after.failed() == 0 && peak.get() <= admitted + PER_SECOND / 10;
    return new Measurement(
        String.format(
            Locale.ROOT,
            "%.0f %% of the capacity, %.1f %% unknown; backlog %d under load, %d for %.1f s after it;"
                + " then %s (before: %d ms)%s",
            used,
            unknown,
            admitted,
            peak.get(),
            drainSeconds,
            after.describe(),
            before,
            transfer.join()),
        burst.failed() > offered / 2 && transfer.join().isEmpty(),
        used >= 80 && unknown <= 15 && hasEnded);
  }

  /** Pipelines large commands through a load balancer that leads to a distant follower. */
  static Measurement bulkThroughFollower() throws IOException {
    LocalServers servers = new LocalServers(3);
    servers.separateBy(Duration.ofMillis(50));
    TcpProxy balancer = TcpProxy.to(servers.port(1));
    servers
        .start(3, node -> node.attribute("quorate.clients", balancer.address()))
        .awaitService();
    RaftClient<Bytes, Long> client = LocalServers.client(balancer.port());
    Bytes command = Bytes.wrap(new byte[200_000]);
    int count = 150;
    Outcomes bulk =
        new Outcomes().send(count, Integer.MAX_VALUE, () -> client.propose(command, Await.LIMIT));
    long failed = bulk.failed();
    double times = (double) balancer.bytesToTargets() / count / command.size();
    return new Measurement(
        String.format(Locale.ROOT, "sent %.2f times; %s", times, bulk.describe()),
        times >= 1 && !LocalServers.id(1).equals(servers.nodes.get(1).status().leader()),
        failed == 0 && times <= 1.5);
  }
}
