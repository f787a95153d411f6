// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static java.util.Objects.requireNonNull;

import io.quorate.OutcomeUnknownException;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.runtime.proposal.PendingProposal.State;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.RefusedRequests;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.session.SessionOpening;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The commands of this server that have no outcome yet. The log tells the outcome, because this
 * server recognises each command when it receives the entry:
 *
 * <ul>
 *   <li>If this server has appended the command itself, by the index and the term of the entry.
 *   <li>If the command went to another leader, by its session and number.
 * </ul>
 *
 * <p>A command goes to a leader again as soon as it is certain that the last attempt will never be
 * committed. That is so if the leader has refused it, or if this server receives an entry of a
 * later term.
 */
public final class OpenProposals<C, R> {
  /** The opening of a session. Another one replaces it if it does not reach the log. */
  private record Opening(long mark, Bytes command) implements Proposal {
    @Override
    public EntryKind kind() {
      return EntryKind.OPEN_SESSION;
    }
  }

  private final RandomGenerator random;
  private final CallbackExecutor callbacks;
  private final RefusedRequests refused;
  final CommandRetries<C, R> retries;

  /** The present session, or null if there is none. */
  private @Nullable SessionId session;

  /** Opening that is on its way to the log, or null. */
  private @Nullable Opening opening;

  /** Term of the leader that has the opening. */
  private long openingTerm;

  private final AppendedProposals<C, R> appended = new AppendedProposals<>();

  /** Commands of the session by their numbers. */
  private final RequestsBySequence<PendingProposal<C, R>> commands = new RequestsBySequence<>();

  /** Proposals of remote clients, which have numbers already. */
  private final ClientProposals<C, R> ofClients = new ClientProposals<>();

  /** Term of the last entry that the applier has received. No entry of an earlier term follows. */
  private long term;

  /**
   * Creates an object without commands.
   *
   * @param retries whether a command goes to the next leader if the last one has lost it
   */
  OpenProposals(
      RandomGenerator random,
      CallbackExecutor callbacks,
      RefusedRequests refused,
      boolean retries) {
    this.random = random;
    this.callbacks = callbacks;
    this.refused = refused;
    this.retries = new CommandRetries<>(callbacks, refused, retries);
  }

  @Nullable
  SessionId session() {
    return session;
  }

  /** Begins an attempt for a new or retried command. Returns whether the core must get it now. */
  public boolean begin(PendingProposal<?, ?> request) {
    PendingProposal<C, R> proposal = typed(request);
    if (!proposal.mayBeOffered()) {
      return false;
    }
    if (proposal.isOfClient()) {
      ofClients.add(proposal);
    } else if (!proposal.isOf(session)) {
      if (proposal.mayBeApplied()) {
        callbacks.fail(proposal, new OutcomeUnknownException("its session has ended"));
        return false;
      }
      proposal.removeNumber();
    }
    proposal.offer();
    return true;
  }

  /**
   * Returns what another leader must get for this offered proposal: the proposal with a number, or
   * the opening of a session. Returns null if the proposal waits for the session.
   */
  @Nullable
  Proposal forOtherLeader(Proposal proposal) {
    PendingProposal<C, R> command = typed(proposal);
    if (command.isOfClient() || command.isOf(session)) {
      return command;
    }
    if (session != null) {
      number(command);
      return command;
    }
    command.refused();
    retries.again(command);
    if (opening != null) {
      return null;
    }
    long mark = random.nextLong();
    opening = new Opening(mark, new SessionOpening(mark, SessionLimits.SERVERS).toBytes());
    openingTerm = Long.MAX_VALUE;
    return opening;
  }

  /** Gives a command the next number of the session, which must be open. */
  void number(PendingProposal<C, R> command) {
    long number = commands.add(command);
    command.number(requireNonNull(session), number, commands.lowest());
  }

  /** Notes that this server, which leads, has appended a proposal. */
  void onAppended(Proposal proposal, long index, long term) {
    PendingProposal<C, R> command = typed(proposal);
    if (command.kind() == EntryKind.COMMAND) {
      command.appended(index, term);
      appended.add(command);
    } else {
      command.taken(term);
    }
  }

  /** Notes that another server, which leads this term, gets a proposal. */
  void onTaken(Proposal proposal, long term) {
    if (proposal instanceof Opening) {
      openingTerm = term;
    } else {
      typed(proposal).taken(term);
    }
  }

  /** Notes that a leader gets a proposal again, because it has not answered. */
  void onRepeated(Proposal proposal) {
    if (!(proposal instanceof Opening)) {
      typed(proposal).repeated();
    }
  }

  /** Handles a refusal of the last attempt of a proposal. */
  void onRefused(Proposal proposal, Refusal reason) {
    if (proposal instanceof Opening) {
      opening = null;
      if (reason == Refusal.TOO_MANY || reason == Refusal.DISK_FULL) {
        refused.takeProposals().forEach(waiting -> retries.refuse(typed(waiting), reason));
        retries.refuseQueued(reason);
      }
      return;
    }
    PendingProposal<C, R> command = typed(proposal);
    boolean isTaken = command.state() == State.TAKEN;
    command.refused();
    if (isTaken && reason == Refusal.NOT_LEADER) {
      retries.retry(command);
    } else {
      retries.refuse(command, reason);
    }
  }

  /**
   * Handles an attempt that had to stay behind earlier messages. That is no loss, so the proposal
   * waits like one that has found no leader, also without retries.
   */
  void onHeldBack(Proposal proposal) {
    if (proposal instanceof Opening) {
      opening = null;
    } else {
      typed(proposal).refused();
      retries.again(typed(proposal));
    }
  }

  /** Notes that a forwarded command may not have reached the log. */
  void onCommandsMayBeLost() {
    retries.clientOrder.clear();
  }

  /** Returns whether the leader of this term still has to handle a proposal. */
  boolean isAt(Proposal proposal, long term) {
    return proposal instanceof Opening
        ? proposal.equals(opening)
        : typed(proposal).takenIn() == term && !typed(proposal).isEnded();
  }

  @SuppressWarnings("unchecked") // the core and the applier return only proposals of this group
  PendingProposal<C, R> typed(Proposal proposal) {
    return (PendingProposal<C, R>) proposal;
  }

  /** Returns whether a caller still waits for a command that a leader may have got. */
  public boolean isAwaited() {
    boolean[] found = {false};
    appended.forEach(command -> found[0] = true);
    forEach(command -> found[0] |= command.mayBeApplied());
    return found[0];
  }

  /** Removes and returns the commands that these committed entries contain, in their order. */
  public ArrayDeque<PendingProposal<C, R>> settledBy(Effect.Apply apply) {
    ArrayDeque<PendingProposal<C, R>> settled =
        new ArrayDeque<>(appended.isEmpty() ? 0 : apply.entries().size());
    for (LogEntry entry : apply.entries()) {
      if (entry.term() > term) {
        onTerm(entry.term());
      }
      LogEntry original =
          apply.leftOut().isEmpty() ? entry : apply.leftOut().getOrDefault(entry.index(), entry);
      PendingProposal<C, R> command = take(original);
      if (command != null) {
        command.committedIn(entry);
        settled.addLast(command);
      }
    }
    return settled;
  }

  /** Removes and returns the proposal that an entry contains, or returns null. */
  private @Nullable PendingProposal<C, R> take(LogEntry entry) {
    if (entry.kind() == EntryKind.COMMAND) {
      return appended.remove(entry);
    }
    Bytes payload = entry.payload();
    if (entry.kind() == EntryKind.SESSION_COMMAND) {
      return session != null && SessionCommand.isOf(session, payload)
          ? commands.remove(SessionCommand.sequenceOf(payload))
          : ofClients.remove(entry);
    }
    if (entry.kind() == EntryKind.OPEN_SESSION) {
      if (opening == null || !payload.equals(opening.command)) {
        return ofClients.remove(entry);
      }
      session = new SessionId(entry.index(), opening.mark);
      opening = null;
      retries.hasten();
    }
    return null;
  }

  /** Calls this function for each open proposal that has a session. */
  private void forEach(Consumer<PendingProposal<C, R>> action) {
    commands.forEach(action);
    ofClients.forEach(action);
  }

  /** Proposes the commands of earlier terms again, because no entry will contain them any more. */
  private void onTerm(long later) {
    term = later;
    retryAppendedBefore(later);
    forEach(command -> {
      if (command.state() == State.TAKEN && command.takenIn() < later) {
        command.lost();
        retries.retry(command);
      }
    });
    if (openingTerm < later) {
      opening = null;
    }
    retries.hasten();
  }

  private void retryAppendedBefore(long later) {
    for (PendingProposal<C, R> command : appended.removeBefore(later)) {
      command.lost();
      retries.retry(command);
    }
  }

  /**
   * Handles a snapshot that replaces entries. Proposes the commands with a session again. If the
   * snapshot contains one of them, the servers will recognise the next attempt.
   *
   * @param last last entry in the snapshot
   * @return commands that this server has appended, and that the snapshot may contain
   */
  public List<PendingProposal<C, R>> onRestored(EntryId last) {
    term = last.term();
    opening = null;
    List<PendingProposal<C, R>> covered = appended.removeThrough(last.index());
    retryAppendedBefore(last.term());
    forEach(command -> {
      boolean isTaken = command.state() == State.TAKEN;
      command.hide();
      if (isTaken) {
        retries.retry(command);
      }
    });
    return covered;
  }

  /**
   * Handles a command that was not applied. If it has a session, that has ended, and its other
   * commands will not be applied either.
   */
  public void onRejected(PendingProposal<?, ?> proposal) {
    PendingProposal<C, R> rejected = typed(proposal);
    if (rejected.isOfClient()) {
      rejected.lost();
      // The client repeats the command in another session, unless it may have been applied.
      callbacks.fail(
          rejected,
          rejected.mayBeApplied()
              ? new OutcomeUnknownException("its session has ended")
              : new SessionEndedException());
      return;
    }
    if (rejected.kind() == EntryKind.COMMAND) {
      rejected.lost();
      retries.retry(rejected);
      return;
    }
    if (rejected.isOf(session)) {
      session = null;
      commands.forEach(command -> {
        boolean isTaken = command.state() == State.TAKEN;
        command.lost();
        if (isTaken) {
          retries.again(command);
        }
      });
      commands.clear();
    }
    rejected.lost();
    retries.again(rejected);
    retries.queue.restart(); // The opening of the next session is pause enough.
  }

  /** Fails all commands that may be in the log, because this server now follows another one. */
  public void onForkFollowed() {
    Consumer<PendingProposal<C, R>> end = command -> {
      if (command.mayBeApplied()) {
        callbacks.fail(
            command, new OutcomeUnknownException("an operator has forced another configuration"));
      }
    };
    appended.forEach(end);
    forEach(end);
    appended.clear();
    commands.clear();
    ofClients.clear();
    session = null;
    opening = null;
    term = 0;
    onCommandsMayBeLost();
    retries.hasten();
  }
}
