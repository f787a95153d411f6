// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.core.CoreOptions;
import io.quorate.core.CoreStatus;
import io.quorate.core.Input;
import io.quorate.core.RaftCore;
import io.quorate.core.StartingPoint;
import io.quorate.model.Announcement;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.admin.AdminRouter;
import io.quorate.runtime.admin.Announcer;
import io.quorate.runtime.admin.OwnTransfer;
import io.quorate.runtime.apply.AppliedVersion;
import io.quorate.runtime.apply.Applier;
import io.quorate.runtime.apply.CommandApplier;
import io.quorate.runtime.apply.DigestTimes;
import io.quorate.runtime.apply.StateCapture;
import io.quorate.runtime.apply.StateMachineGate;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.backpressure.UnwrittenBytes;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.health.LeaderWatch;
import io.quorate.runtime.health.NodeHealth;
import io.quorate.runtime.metrics.Measurement;
import io.quorate.runtime.metrics.NodeMeters;
import io.quorate.runtime.multigroup.ElectionTurn;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.proposal.CommandAccount;
import io.quorate.runtime.proposal.FollowerCommands;
import io.quorate.runtime.proposal.Forwarding;
import io.quorate.runtime.proposal.OpenProposals;
import io.quorate.runtime.proposal.ProposalRouter;
import io.quorate.runtime.read.ChangeFeed;
import io.quorate.runtime.read.LeaseReads;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.read.WaitingReads;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.request.RefusedRequests;
import io.quorate.runtime.request.RequestOutcomes;
import io.quorate.runtime.request.RequestTracker;
import io.quorate.runtime.request.UserCalls;
import io.quorate.runtime.service.LeaderServiceRegistry;
import io.quorate.runtime.snapshot.BackupSource;
import io.quorate.runtime.snapshot.Compaction;
import io.quorate.runtime.snapshot.HeldSnapshots;
import io.quorate.runtime.snapshot.OldSnapshots;
import io.quorate.runtime.snapshot.SnapshotReceiver;
import io.quorate.runtime.snapshot.SnapshotSender;
import io.quorate.runtime.snapshot.SnapshotTransfers;
import io.quorate.runtime.snapshot.SnapshotWriter;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StoredState;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The parts of a running node. The constructor creates all queues first, then all parts, and starts
 * the workers last. If a worker cannot start, the constructor closes the others.
 * {@link NodeResources} owns them.
 *
 * <p>Every failure takes the same path. If the handler of a worker throws, the worker never calls
 * it again and reports the failure to the core. The core stops the node. So no worker continues
 * after a failure, and no request stays open.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
final class NodeRuntime<C, R> {
  private final ServerRuntime server;
  private final NodeId self;
  private final boolean isWitness;
  private final Queues queues;

  /** Time for which a node that is being closed waits for the outcomes of its commands. */
  private final long patience;

  private final NodeMeters meters;

  private final NodeMemory memory;
  private final CoreHandle group;
  private final UnwrittenBytes unwritten = new UnwrittenBytes();
  private final UserCalls userCalls;
  private final NodeInbox inbox;
  private final ElectionTurn turn;
  private final LeaseReads leaseReads;
  private final LeaderServiceRegistry leaderServices;
  private final NodeHealth health;
  private final BackupSource backups;
  private final NodeResources resources;

  NodeRuntime(
      ServerRuntime server,
      NodeSettings<C, R> settings,
      CoreOptions options,
      StoredState.Loaded loaded,
      RandomGenerator random,
      CoreObserver coreObserver) {
    this.server = server;
    this.self = server.parts().self();
    this.isWitness = settings.isWitness();
    StartingPoint start = loaded.start();
    Workers workers = server.parts().workers;
    MessageSender sender = server.parts().sender;
    RaftConfig config = settings.config();
    SnapshotPolicy policy = config.snapshots();
    SnapshotStore store = server.resources().snapshots();

    AppliedVersion version = new AppliedVersion(settings.stateMachine().version(), start);
    queues = new Queues(workers, server.parts().log);
    patience = config.electionTimeout().toNanos();

    RaftCore core =
        new RaftCore(settings.group(), self, options, start, random, workers.nanoTime());
    group = new CoreHandle(settings.group(), core, queues.loop());
    memory = new NodeMemory(server.parts().memory, config, isWitness, group, unwritten, workers);
    inbox = new NodeInbox(queues, memory);
    meters = new NodeMeters(name(), workers);
    userCalls = new UserCalls(settings.listeners(), queues.userCalls());
    leaderServices = new LeaderServiceRegistry(group, workers, userCalls);
    LeaderWatch leaderWatch = new LeaderWatch(workers);
    turn = new ElectionTurn(server.parts().elections, queues.loop(), workers, patience);
    NodeObserver observer = NodeObserver.all(List.of(
        new EventLog(name()),
        userCalls,
        leaderServices,
        leaderWatch,
        turn,
        memory,
        server.parts().observerOf(group.id()),
        meters.elections()));
    DigestTimes digests = new DigestTimes(settings.stateMachine(), group, start.lastApplied());
    // Without verdicts, nobody would tell this server what has become of its digest.
    Supplier<Boolean> awaitsVerdict = () -> options.verdicts() && digests.onCaughtUp();
    health = new NodeHealth(
        group,
        workers,
        leaderWatch,
        server.parts().health,
        Durations.nanos(config.electionTimeout()),
        Durations.nanos(config.maxApplyStall()),
        () -> read(awaitsVerdict, Durations.nanos(config.requestTimeout())));
    RequestTracker requests = new RequestTracker(userCalls, workers);
    WaitingReads waitingReads = new WaitingReads(start.lastApplied(), queues.applier());
    Compaction compaction = new Compaction(group, policy);
    Set<StoredSnapshot> sending = ConcurrentHashMap.newKeySet();
    HeldSnapshots held = new HeldSnapshots();
    backups = new BackupSource(store, group.id(), held, workers, queues.streams());
    OldSnapshots old = store == null
        ? null
        : new OldSnapshots(
            store,
            group.id(),
            policy.keep(),
            group::neededSnapshot,
            snapshot -> sending.contains(snapshot) || held.isHeld(snapshot, workers.nanoTime()));
    SnapshotWriter snapshotWriter = store == null || old == null
        ? null
        : new SnapshotWriter(
            store,
            old,
            compaction,
            group,
            userCalls,
            observer,
            meters.snapshots(),
            queues.applier(),
            queues.streams(),
            policy.designated().contains(self));
    SnapshotReceiver snapshotReceiver =
        new SnapshotReceiver(store, sender, self, group, compaction, old);
    SnapshotSender snapshotSender = new SnapshotSender(
        store, policy, sender, group, queues.applier(), sending, compaction::appliedBytes);
    CommandApplier<C, R> commands = new CommandApplier<>(
        settings.stateMachine(),
        settings.codec(),
        settings.clients(),
        queues.loop(),
        start.log(),
        loaded.sessions(),
        version,
        self);
    StateMachineGate gate = new StateMachineGate();
    Applier<C, R> applier = new Applier<>(
        gate,
        commands,
        meters.commands(),
        group,
        workers,
        queues.loop(),
        new StateCapture(
            settings.stateMachine(),
            commands,
            store,
            policy,
            group,
            userCalls,
            queues.snapshotWriter(),
            compaction,
            start.lastApplied(),
            loaded.backlog(),
            workers.nanoTime()),
        digests);
    RefusedRequests refused = new RefusedRequests(workers);
    RequestOutcomes outcomes = new RequestOutcomes(group, userCalls, refused);
    OpenProposals<C, R> openProposals =
        new OpenProposals<>(random, userCalls, outcomes, refused, config.retries());
    FollowerCommands followerCommands =
        new FollowerCommands(group, sender, unwritten, config.maxPendingBytes());
    Forwarding forwarding =
        new Forwarding(group, workers, sender, openProposals, random.nextInt(1 << 30));
    ProposalRouter<C, R> proposals =
        new ProposalRouter<>(openProposals, forwarding, followerCommands);
    AdminRouter adminRequests = new AdminRouter(
        group,
        sender,
        server.resources().transport(),
        outcomes,
        userCalls,
        random.nextLong(1, Long.MAX_VALUE),
        config.requestTimeout().toNanos());
    Announcer announcer = new Announcer(
        group,
        workers,
        sender,
        new Announcement(
            server.resources().transport().address(),
            settings.attributes(),
            settings.stateMachine().version()));
    leaseReads = new LeaseReads(queues.applier(), queues.loop());
    NodeLoop<C, R> loop = new NodeLoop<>(
        core,
        coreObserver,
        workers,
        queues.applier(),
        commands::appliedIndex,
        inbox,
        unwritten,
        requests,
        refused,
        proposals,
        adminRequests,
        announcer,
        waitingReads,
        leaseReads,
        leaderServices,
        new ChangeFeed(group, queues.log().loader(), commands::skipped),
        userCalls,
        new EffectHandler<>(
            group,
            sender,
            server.parts().support,
            queues,
            unwritten,
            compaction,
            waitingReads,
            requests,
            proposals,
            adminRequests,
            announcer,
            outcomes,
            observer,
            isWitness),
        turn);

    SnapshotTransfers streams =
        new SnapshotTransfers(snapshotSender, snapshotReceiver, memory.chunks, workers);
    resources = new NodeResources(
        server,
        group.id(),
        name(),
        queues,
        new NodeResources.Parts(
            gate, loop, memory, leaderServices, snapshotReceiver, snapshotWriter));
    try {
      queues.userCalls().start(userCalls, this::stop);
      queues.applier().start(applier, this::stop);
      queues.streams().start(streams, this::stop);
      if (snapshotWriter != null) {
        queues.snapshotWriter().start(snapshotWriter, this::stop);
      }
      Workers.Handler<LoopTask> counting =
          tasks -> Math.min(loop.handle(tasks), memory.afterBatch(commands.appliedIndex()));
      queues.loop().start(counting, loop::onFailure);
      if (!isWitness && start.lastApplied() > 0) {
        // A snapshot may become due by time, and the applier sets its alarm only after a batch.
        queues.applier().post(new Applier.Barrier(new CompletableFuture<>()));
      }
    } catch (Throwable e) {
      close();
      throw e;
    }
  }

  /** Returns the name of this node in log messages. */
  private String name() {
    return group.id().equals(GroupId.FIRST) ? self.toString() : self + "/" + group.id();
  }

  /** Stops the node because one of its workers has failed. */
  private void stop(Throwable failure, List<?> tasks) {
    group.stop(failure);
  }

  /** Passes an input of the server to the core. */
  void tell(Input input) {
    if (input instanceof Input.MembersLost lost) {
      turn.onMembersLost(lost.members());
    }
    group.tell(input);
  }

  NodeInbox inbox() {
    return inbox;
  }

  /** Passes a user's request to the loop. The request fails if the node has been closed. */
  void submit(PendingRequest<?> request) {
    if (!queues.loop().post(request)) {
      request.fail(request.stopped("closed"));
    }
  }

  /** Passes a read to the state machine if a lease allows that, and to the loop otherwise. */
  void read(PendingRead<?> read) {
    if (!leaseReads.take(read)) {
      submit(read);
    }
  }

  /** Returns the worker for the code of users. */
  UserCalls userCalls() {
    return userCalls;
  }

  /** Starts a linearizable read of the library itself. */
  private CompletableFuture<Boolean> read(Supplier<Boolean> query, long timeout) {
    long now = server.parts().workers.nanoTime();
    PendingRead<Boolean> read = new PendingRead<>(
        query,
        ReadConsistency.LINEARIZABLE,
        new ByteBudget(PendingRead.WEIGHT),
        now,
        now + timeout);
    submit(read);
    return read.future();
  }

  CoreHandle group() {
    return group;
  }

  NodeMemory memory() {
    return memory;
  }

  NodeMeters meters() {
    return meters;
  }

  /** Returns the account for commands and reads of this application. */
  CommandAccount ownAccount() {
    return new CommandAccount(memory.requests, meters.commands());
  }

  /** Returns the account for commands and reads of remote clients. */
  CommandAccount clientAccount() {
    return new CommandAccount(memory.requestsOfClients, meters.commands());
  }

  /** Adds the meters and the state of this node to a measurement. */
  void addTo(Measurement measurement) {
    measurement.add(meters, group.status(), memory.pendingBytes(), isWitness);
  }

  /** Returns the health of this node, without the network and the disk of the server. */
  NodeHealth health() {
    return health;
  }

  BackupSource backups() {
    return backups;
  }

  LeaderServiceRegistry leaderServices() {
    return leaderServices;
  }

  /**
   * Prepares the node for its end. If it leads, it transfers the leadership. Otherwise clients
   * would wait for an election timeout after each planned restart. It also waits for the outcomes
   * of its commands, because nobody could learn them later.
   *
   * @return completes when the node can be closed
   */
  CompletableFuture<Void> handOver() {
    RaftRole role = group.status().role();
    OwnTransfer handOver = new OwnTransfer(null);
    // Another thread may have closed the loop of a leader, and still wait for its state machine.
    if (role != RaftRole.LEADER
        || !queues.loop().post(new LoopTask.Step(new Input.Transfer(handOver)))) {
      handOver.ended().complete(null);
    }
    CompletableFuture<Void> drained = new CompletableFuture<>();
    long limit = server.parts().workers.nanoTime() + patience;
    if (role == RaftRole.STOPPED || !queues.loop().post(new NodeLoop.Drain(drained, limit))) {
      drained.complete(null);
    }
    return CompletableFuture.allOf(handOver.ended(), drained);
  }

  /**
   * Transfers the leadership, if this node leads, to the voter that the number of the group
   * prefers. So the leaders of many groups spread over the servers, without any knowledge of other
   * groups.
   */
  void handOverToPreferred() {
    CoreStatus status = group.status();
    List<NodeId> voters = status.configuration().voters().stream()
        .filter(voter -> !status.configuration().member(voter).isWitness())
        .toList();
    if (status.role() == RaftRole.LEADER && !voters.isEmpty()) {
      // The fractions of the golden ratio's multiples lie evenly between 0 and 1, even if there are
      // few. Here, 2^32 stands for 1.
      long fraction = (group.id().value() * 0x9E3779B97F4A7C15L) >>> 32;
      NodeId preferred = voters.get((int) ((fraction * voters.size()) >>> 32));
      if (!preferred.equals(self)) {
        group.tell(new Input.Transfer(new OwnTransfer(preferred)));
      }
    }
  }

  /** Returns the owner of the node's workers and files. */
  NodeResources resources() {
    return resources;
  }

  /** Closes the node; see {@link NodeResources#close}. */
  void close() {
    if (NodeResources.close(List.of(resources), server.parts().workers)) {
      server.onNodeEnded();
    }
  }
}
