// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.testing.simulation.gray.Contention.Backlog;
import io.quorate.testing.simulation.gray.Contention.Command;
import io.quorate.testing.simulation.gray.Contention.Role;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Plays a {@link ContentionPlan}. A command that waits for room holds back its thread, so some
 * commands come from a real second thread. It runs only while the simulation waits for it.
 */
final class ContentionRun implements SimulatedNetwork.Observer {
  static final int OVERLOAD = 3;
  static final long SAMPLE_NANOS = millis(100);
  static final long BUSY_CALL_NANOS = millis(4);
  static final long SLOW_CALL_NANOS = millis(100);

  private static final Duration TIMEOUT = RaftConfig.DEFAULT.requestTimeout();
  private static final Bytes SMALL = costing(0);

  private final ContentionPlan plan;
  private final Timeline timeline;
  private final GrayCluster cluster;
  private final SplittableRandom random;
  private final SimulatedClient client;
  private final ExecutorService otherThread = Executors.newSingleThreadExecutor();
  private final List<Command> commands = new ArrayList<>();
  private final List<Backlog> backlogs = new ArrayList<>();
  private int begun;
  private boolean hasTransferred;
  private long end = Long.MAX_VALUE;

  private ContentionRun(ContentionPlan plan, Timeline timeline) {
    this.plan = plan;
    this.timeline = timeline;
    cluster = new GrayCluster(plan.seed(), plan.shape(), plan.setup(), this);
    random = cluster.newRandom();
    client =
        new SimulatedClient(cluster, plan.entrance().server(), CallerProfile.DEFAULT.roundTrip());
  }

  static Contention play(ContentionPlan plan, Timeline timeline) {
    ContentionRun run = new ContentionRun(plan, timeline);
    SafeLogger.redirect(line -> timeline.add(run.now(), line), run::playAll);
    return new Contention(plan, run.end, run.hasTransferred, run.commands, run.backlogs);
  }

  private void playAll() {
    try (cluster) {
      cluster.start();
      cluster.placeLeaders();
      cluster.await("open a session", propose(SMALL, TIMEOUT)::isDone);
      switch (plan.cause()) {
        case BURST -> burst();
        case LARGE_COMMAND -> largeCommand();
        case SLOW_LISTENER -> slowListener();
        case SLOW_CALL -> slowCall();
      }
      cluster.await("end all commands", () -> commands.size() == begun);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      otherThread.shutdownNow();
    }
  }

  private void begin() {
    repeat(now() + millis(500), millis(100), () -> send(Role.BEFORE, SMALL, TIMEOUT));
    end = now() + TimeUnit.SECONDS.toNanos(plan.seconds());
    timeline.add(now(), "*** the cause begins");
    timeline.add(end, "*** the cause ends");
    ContentionPlan.Transfer transfer = plan.transfer();
    if (transfer != null) {
      cluster.time().at(now() + millis(transfer.afterMillis()), () -> {
        CompletableFuture<?> _ = node(0)
            .transferLeadership(transfer.target())
            .whenComplete((leader, failure) -> {
              hasTransferred = failure == null;
              timeline.add(now(), "*** transfer: " + (failure == null ? leader : failure));
            });
      });
    }
  }

  private void burst() {
    begin();
    sampleBacklog();
    long cost = TimeUnit.SECONDS.toNanos(1) / plan.amount();
    int together = GrayPlan.between(random, 1, OVERLOAD * plan.amount() / 10);
    Runnable batch = () -> sendMany(together, Role.CAUSE, costing(cost));
    repeat(end, cost * together / OVERLOAD, () -> {
      // A change of threads is slow on a busy machine.
      if (random.nextInt(OVERLOAD * plan.amount()) < together) {
        onOtherThread(batch);
      } else {
        batch.run();
      }
    });
    while (backlog() > 0 && now() - end < OVERLOAD * TimeUnit.SECONDS.toNanos(plan.seconds())) {
      cluster.runFor(SAMPLE_NANOS);
    }
    // The status counts a command as applied when its turn begins.
    cluster.runFor(cost + millis(500));
    repeat(now() + millis(2_000), millis(400), () -> {
      send(Role.AFTER, SMALL, TIMEOUT);
      onOtherThread(() -> send(Role.AFTER, SMALL, TIMEOUT));
    });
  }

  private void largeCommand() {
    if (plan.entrance().isRemote()) {
      client.watchInVain(TIMEOUT);
    } else {
      CompletableFuture<?> _ = node(0).readWhen(Optional::empty, TIMEOUT);
    }
    begin();
    Bytes large = GrayServer.command(1024 * plan.amount(), 0);
    onOtherThread(() -> send(Role.CAUSE, large, Duration.ofSeconds(plan.seconds())));
    standBy();
  }

  private void slowListener() {
    begin();
    cluster.answering().forEach(server -> server.blockListeners(end));
    // Commands must be in flight at the moment of the transfer.
    repeat(now() + millis(300), millis(2), () -> sendMany(plan.amount(), Role.BYSTANDER, SMALL));
    standBy();
  }

  private void slowCall() {
    IntStream.rangeClosed(1, plan.amount()).forEach(this::keepBusy);
    cluster.runFor(2 * BUSY_CALL_NANOS * plan.amount());
    begin();
    send(Role.CAUSE, costing(random.nextLong(SLOW_CALL_NANOS / 2, SLOW_CALL_NANOS)), TIMEOUT);
    repeat(end, millis(200), () -> send(Role.BYSTANDER, SMALL, TIMEOUT));
  }

  private void keepBusy(int group) {
    if (now() < end) {
      long cost = random.nextLong(BUSY_CALL_NANOS * 9 / 10, BUSY_CALL_NANOS);
      CompletableFuture<?> outcome = node(group).propose(costing(cost));
      track(Role.BUSY, outcome);
      CompletableFuture<?> _ =
          outcome.thenRun(() -> cluster.time().at(now() + cost, () -> keepBusy(group)));
    }
  }

  private void standBy() {
    Duration timeout = Duration.ofMillis(GrayPlan.between(random, 1_000, 10_000));
    repeat(
        end, millis(GrayPlan.between(random, 20, 300)), () -> send(Role.BYSTANDER, SMALL, timeout));
  }

  private void repeat(long until, long pause, Runnable action) {
    while (now() < until) {
      action.run();
      cluster.runFor(Math.min(pause, until - now()));
    }
  }

  private void onOtherThread(Runnable action) {
    CompletableFuture.runAsync(action, otherThread).join();
  }

  private void sendMany(int count, Role role, Bytes command) {
    for (int i = 0; i < count; i++) {
      send(role, command, TIMEOUT);
    }
  }

  private void send(Role role, Bytes command, Duration timeout) {
    track(role, propose(command, timeout));
  }

  private CompletableFuture<?> propose(Bytes command, Duration timeout) {
    return plan.entrance().isRemote()
        ? client.propose(command, timeout)
        : node(0).propose(command, timeout);
  }

  private void track(Role role, CompletableFuture<?> outcome) {
    long at = now();
    begun++;
    CompletableFuture<?> _ = outcome.whenComplete((result, failure) -> {
      Command command = new Command(role, at, now() - at, failure);
      commands.add(command);
      timeline.add(command);
    });
  }

  private void sampleBacklog() {
    long entries = backlog();
    backlogs.add(new Backlog(now(), entries));
    timeline.add(now(), "| backlog " + entries);
    cluster.time().at(now() + SAMPLE_NANOS, this::sampleBacklog);
  }

  private long backlog() {
    return cluster.answering().stream()
        .map(server -> server.node(0).status())
        .mapToLong(status -> status.lastIndex() - status.lastApplied())
        .max()
        .orElseThrow();
  }

  private RaftNode<Bytes, Long> node(int group) {
    return cluster.server(plan.entrance().server()).node(group);
  }

  @Override
  public void sent(Message message) {
    timeline.add(now(), message);
  }

  private long now() {
    return cluster.time().now();
  }

  private static Bytes costing(long nanos) {
    return GrayServer.command(Long.BYTES, nanos);
  }

  private static long millis(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
