// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.client.ClientAddress;
import io.quorate.client.UrgentCommands;
import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.WaitLimits;
import io.quorate.model.Announcement;
import io.quorate.model.Bytes;
import io.quorate.runtime.admin.AdminRouter;
import io.quorate.runtime.admin.MemberInfoAnnouncer;
import io.quorate.runtime.admission.RequestGate;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.runtime.apply.RestoredState;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.coalescing.CoalescingPolicy;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.context.SeedVerdict;
import io.quorate.runtime.digest.DigestParts;
import io.quorate.runtime.digest.DigestVersion;
import io.quorate.runtime.digest.DigestWorker;
import io.quorate.runtime.digest.DigestWriter;
import io.quorate.runtime.digest.ReplayCheck;
import io.quorate.runtime.digest.StoredDigests;
import io.quorate.runtime.health.CatchUpRead;
import io.quorate.runtime.health.LeaderMonitor;
import io.quorate.runtime.health.NodeHealth;
import io.quorate.runtime.health.ServiceMonitor;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StateSize;
import io.quorate.runtime.metrics.NodeMeters;
import io.quorate.runtime.multigroup.ElectionPermit;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.proposal.ProposalRouter;
import io.quorate.runtime.read.ChangeFeed;
import io.quorate.runtime.read.CursorCheck;
import io.quorate.runtime.read.LeaseReads;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.read.QueuedReads;
import io.quorate.runtime.read.ReadRouter;
import io.quorate.runtime.request.AnswerWait;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.request.RefusedRequests;
import io.quorate.runtime.request.RequestTracker;
import io.quorate.runtime.request.TimeoutCounter;
import io.quorate.runtime.rules.RulesSwitch;
import io.quorate.runtime.rules.TimeZones;
import io.quorate.runtime.service.LeaderServiceRegistry;
import io.quorate.runtime.snapshot.SnapshotParts;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.storage.SnapshotSpace;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The parts of one node, as their packages build them. No worker runs yet. */
final class NodeParts<C, R> {
  /** The core. Only the loop may call it, and holds its lock meanwhile. */
  final RaftCore core;

  final NodeContext node;
  final ServerParts server;
  final StateMachine<C, R> stateMachine;
  final boolean isWitness;
  final UrgentCommands urgent;
  final NodeMeters meters;
  final NodeMemory memory;
  final CallbackExecutor callbacks;
  final LeaderServiceRegistry leaderServices;
  final ElectionPermit permit;
  final NodeObserver observer;
  final SnapshotParts snapshots;
  final DigestParts digests;
  final ApplyParts<C, R> apply;
  final RulesSwitch rules;
  final CatchUpRead catchUp;
  final ServiceMonitor service;
  final NodeHealth health;
  final SeedVerdict seeds;
  final RequestGate gate;
  final RequestTracker requests;
  final CoalescingPolicy coalescing;
  final RefusedRequests refused;
  final ProposalRouter<C, R> proposals;
  final ReadRouter reads;
  final LeaseReads leaseReads;
  final QueuedReads queuedReads;
  final ChangeFeed changes;
  final AdminRouter admin;
  final MemberInfoAnnouncer announcer;

  NodeParts(
      ServerParts server,
      NodeSettings<C, R> settings,
      CoreOptions options,
      RestoredState restored,
      StoredDigests stored,
      Bytes secretOfRules,
      RandomGenerator random) {
    Workers workers = server.workers;
    Transport transport = server.resources.transport();
    InitialState start = restored.start();
    this.server = server;
    stateMachine = settings.stateMachine();
    isWitness = settings.isWitness();
    urgent = UrgentCommands.of(settings.application().codec());
    core =
        new RaftCore(settings.group(), server.self(), options, start, random, workers.nanoTime());
    Workers.Worker<LoopTask> loop = workers.quickWorker("loop");
    CoreHandle handle = new CoreHandle(settings.group(), core, loop);
    node = new NodeContext(
        server.self(),
        settings.config(),
        workers,
        handle,
        server.sender,
        loop,
        workers.worker("apply"));

    meters = new NodeMeters(node.name(), workers);
    memory = new NodeMemory(node, server.memory, isWitness);
    callbacks = new CallbackExecutor(settings.listeners(), workers.worker("events"));
    leaderServices = new LeaderServiceRegistry(handle, workers, callbacks);
    permit = new ElectionPermit(
        server.elections, loop, workers, node.config().electionTimeout().toNanos());
    LeaderMonitor leaderMonitor = new LeaderMonitor(workers);
    EventLog log = new EventLog(node.name(), node.group(), server.events);
    log.onStart(start, isWitness);
    observer = NodeObserver.all(List.of(
        log,
        callbacks,
        leaderServices,
        leaderMonitor,
        permit,
        memory,
        server.observerOf(node.group()),
        meters.elections()));

    snapshots = new SnapshotParts(
        node,
        server.resources,
        server.pace,
        new SnapshotSpace(
            server.budget, node, isWitness, settings.stateMachine() instanceof DurableStateMachine),
        callbacks,
        observer,
        meters.snapshots(),
        memory);
    digests = new DigestParts(
        new DigestWriter(node, server.resources.snapshots(), stored),
        new ReplayCheck(settings.stateMachine(), handle, observer, start, stored),
        new DigestWorker(node));
    apply = new ApplyParts<>(
        node,
        settings.application(),
        restored,
        snapshots,
        callbacks,
        server.pings,
        meters.commands(),
        digests);
    StateSize.watch(
        stateMachine, () -> server.health.onStateSize(node.group(), StateSize.of(stateMachine)));
    rules = new RulesSwitch(core, node, apply, secretOfRules);
    StateMachineHooks.useReplayEnd(
        stateMachine, restored.start().log().hardState().appliedIndex());
    StateMachineHooks.useZoneDifference(
        stateMachine, () -> TimeZones.differenceIn(handle.status().configuration()));
    catchUp = new CatchUpRead(node, leaderMonitor, apply::onCaughtUp);
    TimeoutCounter timeouts = new TimeoutCounter(NodeParts::needsQuorum, server.health.timeouts());
    requests = new RequestTracker(callbacks, workers, timeouts);
    coalescing = new CoalescingPolicy(
        node, core, options, server.busyGroups, requests, memory, apply.linger(), apply::wake);
    seeds = new SeedVerdict(handle, start.seeds());
    gate = new RequestGate(server.self(), core, seeds, urgent, requests);
    refused = new RefusedRequests(handle, workers, callbacks);
    proposals = ProposalRouter.of(node, callbacks, refused, memory.unwritten, urgent, random);
    CursorCheck cursors = new CursorCheck(node, callbacks, apply::termAt);
    reads = new ReadRouter(node, refused, cursors, start.lastApplied(), isWitness);
    List<AnswerWait> answers = new ArrayList<>(proposals.forwarding().answers());
    answers.add(reads.answers());
    service = new ServiceMonitor(
        node,
        core,
        WaitLimits.of(options),
        server.waits,
        server.health.contacts(),
        timeouts,
        answers);
    health = new NodeHealth(
        node,
        service,
        server.health,
        meters.snapshots(),
        catchUp,
        leaderServices::whyFailing,
        apply,
        rules,
        seeds);
    leaseReads = new LeaseReads(node.applier(), loop);
    queuedReads = new QueuedReads(node, requests, apply::whenAnswered);
    changes = new ChangeFeed(handle, server.log.loader(), cursors, apply::skipped, apply::refused);
    admin = new AdminRouter(node, transport, callbacks, rules, random.nextLong(1, Long.MAX_VALUE));
    announcer = new MemberInfoAnnouncer(
        node,
        new Announcement(
            transport.address(),
            ClientAddress.addTo(
                TimeZones.addTo(
                    DigestVersion.addTo(settings.attributes(), node.config().digestVersion()),
                    StateMachineHooks.timeZone(stateMachine)),
                transport.addressForClients()),
            settings.stateMachine().version()),
        digests.replay()::isPending);
  }

  /** Stops counting the state against the heap of the server. */
  void forgetStateSize() {
    StateSize.watch(stateMachine, null);
    server.health.onStateSize(node.group(), StateSize.NONE);
  }

  /** Returns whether a request is a command or a linearizable read that only the group delays. */
  private static boolean needsQuorum(PendingRequest<?> request) {
    return request instanceof PendingProposal
        || (request instanceof PendingRead<?> read && read.promisesNewest());
  }
}
