// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.model.Bytes;
import io.quorate.session.KeyedCommand;
import io.quorate.testing.simulation.gray.CallerHistory.Call;
import io.quorate.testing.simulation.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * One sender that repeats the job of a {@link CallerPlan}. Each call returns before the next one
 * begins, but may come from another real thread, which runs only while the simulation waits for it.
 */
final class SimulatedCaller implements AutoCloseable {
  private static final Bytes COMMAND = GrayServer.command(Long.BYTES, 0);
  private static final int STEPS = 3;

  private final CallerPlan plan;
  private final GrayCluster cluster;
  private final VirtualTime time;
  private final SplittableRandom random;
  private final SimulatedClient client;
  private final List<ExecutorService> otherThreads;
  private final List<CompletableFuture<Long>> outcomes = new ArrayList<>();
  private final Map<Integer, Call> ended = new TreeMap<>();
  private int steps;
  private boolean isStopped;

  SimulatedCaller(CallerPlan plan, GrayCluster cluster) {
    this.plan = plan;
    this.cluster = cluster;
    time = cluster.time();
    random = cluster.newRandom();
    client =
        new SimulatedClient(cluster, plan.entrance().server(), plan.profile().roundTrip());
    otherThreads = Stream.generate(Executors::newSingleThreadExecutor)
        .limit(plan.profile().threads() - 1L)
        .toList();
  }

  /** Makes the next step of the job, and plans the one after it. */
  void proceed() {
    if (isStopped) {
      return;
    }
    int first = outcomes.size();
    int count = steps++ % STEPS == 1 ? plan.profile().burst() : 1;
    for (int i = 0; i < count && (plan.entrance().isRemote() || server().answers()); i++) {
      int thread = random.nextInt(plan.profile().threads());
      CompletableFuture.runAsync(
              this::call, thread == 0 ? Runnable::run : otherThreads.get(thread - 1))
          .join();
    }
    CallerPlan.Pace pace = plan.pace();
    Duration pause = steps % (10 * STEPS) == 0 ? pace.pause().plus(pace.idle()) : pace.pause();
    List<CompletableFuture<Long>> awaited =
        pace.awaitsResults() ? outcomes.subList(first, outcomes.size()) : List.of();
    CompletableFuture<?> _ = CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new))
        .whenComplete((result, failure) -> time.at(time.now() + pause.toNanos(), this::proceed));
  }

  private void call() {
    boolean hasKey = random.nextInt(100) < plan.profile().keyedPercent();
    String key = Long.toString(random.nextLong());
    Duration timeout = plan.profile().timeout();
    AtomicInteger requests = new AtomicInteger();
    CompletableFuture<Long> outcome;
    if (plan.entrance().isRemote()) {
      outcome = client
          .propose(
              hasKey ? KeyedCommand.of(key, COMMAND) : COMMAND, timeout, requests::incrementAndGet)
          .thenApply(response -> Codec.int64().decode(response.content()));
    } else {
      RaftNode<Bytes, Long> node = server().node(0);
      outcome = (hasKey ? node.proposeOnce(key, COMMAND, timeout) : node.propose(COMMAND, timeout))
          .thenApply(Applied::result);
    }
    int number = outcomes.size();
    long at = time.now();
    outcomes.add(outcome);
    CompletableFuture<?> _ = outcome.whenComplete((index, failure) -> ended.put(
        number,
        new Call(at, time.now(), hasKey, failure == null ? index : 0, requests.get(), failure)));
  }

  private GrayServer server() {
    return cluster.server(plan.entrance().server());
  }

  /** Breaks the connection of a client, or ends the calls that have died with their node. */
  void loseServer(long until) {
    if (plan.entrance().isRemote()) {
      client.disconnect(until);
    } else {
      outcomes.forEach(outcome -> outcome.completeExceptionally(new CancellationException()));
    }
  }

  int jobs() {
    return steps / STEPS;
  }

  /** Begins no further step, and returns all calls once they have ended. */
  List<Call> finish() {
    isStopped = true;
    cluster.await("end all commands", () -> ended.size() == outcomes.size());
    return List.copyOf(ended.values());
  }

  @Override
  public void close() {
    otherThreads.forEach(ExecutorService::shutdownNow);
  }
}
