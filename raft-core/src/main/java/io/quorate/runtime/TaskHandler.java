// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.RaftException;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.ReadRequest;
import io.quorate.core.api.Refusal;
import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.runtime.admin.PendingDecision;
import io.quorate.runtime.admin.PendingForce;
import io.quorate.runtime.admin.PendingReconfiguration;
import io.quorate.runtime.admin.PendingTransfer;
import io.quorate.runtime.apply.RejectedProposal;
import io.quorate.runtime.context.DeferredInputs;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.multigroup.ElectionPermit;
import io.quorate.runtime.proposal.AutomaticEntries;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.read.ChangeFeedReader;
import io.quorate.runtime.read.PendingFeedRead;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.read.PendingWatch;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.snapshot.PendingSnapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns the tasks in a batch of the loop into inputs of the core, or passes them to the part that
 * handles them.
 */
final class TaskHandler<C, R> {
  private final NodeParts<C, R> parts;
  private final CoreDriver driver;
  private final CommandDrain drain;
  private final AutomaticEntries automaticEntries;

  /** Commands and reads that wait for the first verdict on the seeds, in their order. */
  private final List<LoopTask> early = new ArrayList<>(0);

  TaskHandler(
      NodeParts<C, R> parts,
      CoreDriver driver,
      CommandDrain drain,
      AutomaticEntries automaticEntries) {
    this.automaticEntries = automaticEntries;
    this.parts = parts;
    this.driver = driver;
    this.drain = drain;
  }

  /** Takes these tasks, and the requests whose next attempt is due. */
  void take(List<LoopTask> tasks, long now) {
    List<Proposal> toPropose = new ArrayList<>(tasks.size());
    List<ReadRequest> reads = new ArrayList<>();
    takeRejected(tasks);
    if (!early.isEmpty() && !parts.seeds.isAwaited()) {
      List<LoopTask> due = List.copyOf(early);
      early.clear();
      due.forEach(task -> begin(task, reads, now));
    }
    for (LoopTask task : tasks) {
      if (task instanceof LoopTask.Step step) {
        takeInput(step.input(), now);
      } else if (task instanceof DeferredInputs.Report report) {
        takeInput(report.take(), now);
      } else if (task instanceof NodeInbox.Arrived arrived) {
        takeMessage(arrived, toPropose, now);
      } else if (task instanceof CommandDrain.Begin begun) {
        drain.begin(begun);
      } else if (task instanceof ChangeFeedReader.Done read) {
        parts.requests.onAnswered(read.answeredBytes());
        parts.changes.onRead(read.unanswered());
      } else if (!(task instanceof ElectionPermit.Granted
          || task instanceof LoopTask.Wake
          || task instanceof RejectedProposal)) {
        begin(task, reads, now);
      }
    }
    for (LoopTask due : parts.refused.takeDue(now)) {
      begin(due, reads, now);
    }
    parts.rules.beforeCommands(now, input -> driver.step(now, input));
    parts.proposals.order().release(parts.core, now, held -> mayBegin(held, now), toPropose);
    if (!toPropose.isEmpty() && (parts.rules.holdsCommands() || hasEarlyCommand(toPropose))) {
      // Their senders try again soon, as they do during a transfer of the leadership.
      parts.proposals.onRefused(
          new Effect.ProposalsRefused(List.copyOf(toPropose), Refusal.TRANSFERRING));
      toPropose.clear();
    }
    if (!toPropose.isEmpty()) {
      automaticEntries.beforeCommands(input -> driver.step(now, input));
    }
    // No other input may come between this check and the proposals. Otherwise the core could lose
    // its leadership there, and the next leader would get a fenced command.
    toPropose.removeIf(this::isFencedOff);
    if (!toPropose.isEmpty()) {
      driver.step(now, new Input.Proposals(toPropose));
    }
    if (!reads.isEmpty()) {
      driver.step(now, new Input.Reads(reads));
    }
  }

  private void takeInput(Input input, long now) {
    if (input instanceof Input.Persisted persisted) {
      parts.memory.unwritten.onPersisted(persisted.sequence());
    }
    driver.step(now, input);
  }

  /**
   * Frees the memory that {@link NodeInbox} has reserved for a message, and handles the message.
   */
  private void takeMessage(NodeInbox.Arrived arrived, List<Proposal> toPropose, long now) {
    Message message = arrived.message();
    long weight = message.weight();
    if (weight > 0) {
      arrived.budget().giveBack(weight);
    }
    if (!parts.seeds.mayServe() && (message instanceof Propose || message instanceof ReadIndex)) {
      return; // The follower may have other seeds, or an earlier release. It tries again.
    }
    if (message instanceof Propose propose) {
      toPropose.addAll(parts.proposals.ofFollowers().take(propose));
    } else if (message instanceof ProposeResponse answer) {
      parts.proposals.forwarding().onAnswer(answer);
    } else if (message instanceof AdminRequest request) {
      Input input = parts.admin.take(request);
      if (input != null) {
        driver.step(now, input);
      }
    } else if (message instanceof AdminResponse answer) {
      parts.admin.onAnswer(answer, now);
    } else if (message instanceof Overloaded news) {
      parts.refused.onLeaderOverloaded(news.term(), news.reason());
    } else if (message instanceof PreVoteResponse answer) {
      if (parts.permit.mayCount(answer, parts.core, now)) {
        driver.step(now, new Input.Received(message));
      }
    } else {
      parts.service.onMessage(message, now);
      driver.step(now, new Input.Received(message));
    }
  }

  /**
   * Handles the commands that were not applied before any other task. Otherwise a new command could
   * get a number in a session that has ended.
   */
  private void takeRejected(List<LoopTask> tasks) {
    for (LoopTask task : tasks) {
      if (task instanceof RejectedProposal rejected) {
        parts.proposals.open().onRejected(rejected.proposal());
      }
    }
  }

  /** Returns whether a command has passed the gate only because the version was not known yet. */
  private boolean hasEarlyCommand(List<Proposal> proposals) {
    for (Proposal proposal : proposals) {
      if (proposal instanceof PendingProposal<?, ?> own && own.earlyRefusal(parts.core) != null) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the leadership of a proposal has ended, and fails the proposal then. */
  private boolean isFencedOff(Proposal proposal) {
    if (proposal instanceof PendingProposal<?, ?> own && own.isFencedOff(parts.core)) {
      parts.callbacks.fail(own, own.fencedOff());
      return true;
    }
    return false;
  }

  /** Returns whether this server cannot serve a request, and fails the request then. */
  private boolean isRefused(PendingRequest<?> request, long now) {
    RaftException refusal = parts.gate.refusal(request, now);
    if (refusal != null) {
      parts.requests.endEarly(request, refusal);
    }
    return refusal != null;
  }

  /** Returns whether a request may get an attempt, and fails it otherwise. */
  private boolean mayBegin(PendingRequest<?> request, long now) {
    if (request.isOver() || isRefused(request, now)) {
      return false;
    }
    parts.coalescing.onRequest(request, now);
    if (request instanceof PendingProposal && drain.hasBegun()) {
      parts.callbacks.fail(request, request.stopped("closed"));
      return false;
    }
    return true;
  }

  /**
   * Begins with a user's request. Collects proposals and reads, because the core takes all of them
   * together.
   */
  private void begin(LoopTask task, List<ReadRequest> reads, long now) {
    if ((parts.seeds.isAwaited() || !early.isEmpty())
        && (task instanceof PendingProposal
            || task instanceof PendingRead
            || task instanceof PendingFeedRead)) {
      early.add(task);
      return;
    }
    if (task instanceof PendingRequest<?> request && !mayBegin(request, now)) {
      return;
    }
    if (task instanceof PendingProposal<?, ?> proposal) {
      parts.service.onCommand(proposal);
      parts.proposals.order().add(proposal);
    } else if (task instanceof PendingRead<?> read) {
      parts.service.onRead(read);
      parts.queuedReads.onRead(now);
      if (parts.reads.begin(read, parts.core)) {
        reads.add(read);
      }
    } else if (task instanceof PendingFeedRead<?> reader) {
      parts.changes.begin(reader, parts.core);
    } else if (task instanceof PendingReconfiguration change) {
      parts.admin.add(change, now);
    } else if (task instanceof PendingTransfer transfer) {
      parts.admin.add(transfer, now);
    } else if (task instanceof PendingForce force) {
      driver.step(now, new Input.Force(force));
    } else if (task instanceof PendingDecision decision) {
      driver.step(now, new Input.Decide(decision));
    } else if (task instanceof PendingSnapshot snapshot) {
      parts.node.applier().post(snapshot);
    } else if (task instanceof PendingWatch) {
      // Its first look is a read of its own. The loop only keeps its deadline.
    } else {
      throw new IllegalStateException("unhandled task: " + task);
    }
  }
}
