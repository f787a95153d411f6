// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static io.quorate.runtime.remote.Responses.refuse;
import static io.quorate.runtime.remote.Responses.respond;
import static io.quorate.runtime.remote.Responses.responseTo;
import static io.quorate.runtime.remote.Responses.useAnotherServer;
import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.client.ChangesFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientRequest.Propose;
import io.quorate.client.ClientRequest.ReadChanges;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.CursorField;
import io.quorate.client.IdempotencyKeyField;
import io.quorate.client.PredecessorField;
import io.quorate.client.ReasonField;
import io.quorate.client.WatchTimeoutField;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.context.History;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.KeyedCommand;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionOpening;
import io.quorate.text.FailureReason;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the commands, queries and reads of the change feed of an application's clients. Runs
 * on the worker for clients, except for most queries.
 */
final class ApplicationRequests<C, R> {
  private static final SafeLogger LOG = SafeLogger.limited(ClientRequestHandler.class);

  /** Time after which checked commands stop waiting for the checks of further ones. */
  private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final ServedNode<C, R> served;
  private final Workers workers;
  private final Workers.Worker<Runnable> worker;

  /** Checked commands that the loop gets together. */
  private final List<PendingProposal<C, Bytes>> checked = new ArrayList<>();

  /** Number of checked commands that have been submitted. None may be submitted twice. */
  private int submitted;

  ApplicationRequests(ServedNode<C, R> served, Workers workers, Workers.Worker<Runnable> worker) {
    this.served = served;
    this.workers = workers;
    this.worker = worker;
  }

  /** Starts a request, and passes the answer to the responder. */
  void start(ClientRequest request, Consumer<ClientResponse> responder) {
    ClientRequest.Action action = request.action();
    ClientAccess<R> rights = served.access();
    Duration timeout = Duration.ofMillis(request.timeoutMillis());
    if (rights == null) {
      respond(
          refuse(served.api().id() + " does not serve clients: call RaftNode.Builder.clients"
              + " (for the structures: Structures.Builder.clients)"),
          responder);
    } else if (action instanceof Propose propose) {
      ClientResponse obstacle = check(request, propose.payload());
      if (obstacle == null) {
        int distance = PredecessorField.distanceIn(request);
        propose(EntryKind.SESSION_COMMAND, propose.payload(), distance, timeout, responder);
      } else {
        responder.accept(obstacle);
      }
    } else if (action instanceof Ask ask) {
      ClientQueries queries = new ClientQueries(served, rights, workers);
      Duration wait = WatchTimeoutField.of(request);
      respond(
          wait == null ? queries.ask(request, ask, timeout) : queries.watch(ask, timeout, wait),
          responder);
    } else if (action instanceof OpenSession open) {
      Bytes payload = new SessionOpening(open.mark(), rights.sessions()).toBytes();
      propose(EntryKind.OPEN_SESSION, payload, 0, timeout, responder);
    } else if (action instanceof ReadChanges changes) {
      Cursor after = CursorField.in(request.fields(), changes.from() - 1);
      respond(readChanges(rights, after, timeout), responder);
    } else {
      throw new IllegalStateException("unhandled request of an application: " + action);
    }
  }

  /** Submits the checked commands if they have waited long enough for further ones. */
  void submitIfDue() {
    if (!checked.isEmpty() && workers.nanoTime() - checked.get(0).madeAt >= BATCH_NANOS) {
      submitChecked();
    }
  }

  void submitChecked() {
    if (checked.isEmpty()) {
      return;
    }
    try {
      workers.carry(this::submitRest);
    } catch (Throwable e) {
      Failures.log(LOG, "cannot pass on the commands of clients together", e);
      submitRest();
    }
  }

  private void submitRest() {
    while (submitted < checked.size()) {
      PendingProposal<C, Bytes> proposal = checked.get(submitted++);
      try {
        var _ = served.admission().submit(proposal);
      } catch (Throwable e) {
        proposal.fail(new OutcomeUnknownException(Failures.describe(e)));
      }
    }
    checked.clear();
    submitted = 0;
  }

  private void propose(
      EntryKind kind,
      Bytes payload,
      int distance,
      Duration timeout,
      Consumer<ClientResponse> responder) {
    PendingProposal<C, Bytes> proposal;
    try {
      proposal = served.admission().prepareEncoded(kind, payload, timeout);
    } catch (OverloadedException e) {
      responder.accept(responseTo(e));
      return;
    }
    try {
      proposal.follow(distance);
      checked.add(proposal);
      CompletableFuture<?> _ = proposal
          .future()
          .whenComplete((applied, failure) ->
              responder.accept(failure == null ? done(applied) : failureOf(proposal, failure)));
    } catch (Throwable e) {
      // The command is valid, so the client may send it again. A refusal would be final.
      checked.remove(proposal);
      proposal.fail(e);
      responder.accept(ClientResponse.of(Outcome.UNKNOWN, Failures.describe(e)));
    }
  }

  /** A refusal is no outcome in the log, so another server may have accepted an earlier attempt. */
  private static ClientResponse failureOf(PendingProposal<?, ?> proposal, Throwable failure) {
    return proposal.isEarlyRefusal(failure)
        ? ClientResponse.of(Outcome.REFUSED, Failures.describe(requireNonNull(failure.getCause())))
        : responseTo(failure);
  }

  /** Returns the answer to a command whose size keeps it out, or null. */
  private @Nullable ClientResponse check(ClientRequest request, Bytes payload) {
    checkKey(request, payload);
    String tooLarge = served.admission().whyTooLarge(payload.size() - SessionCommand.HEADER_BYTES);
    return tooLarge == null
        ? null
        : ReasonField.refusal(Outcome.REFUSED, FailureReason.TOO_LARGE, tooLarge);
  }

  /** Throws if a command has the mark of a key, and this server or its client has no keys. */
  private void checkKey(ClientRequest request, Bytes payload) {
    if (KeyedCommand.isAt(payload, SessionCommand.HEADER_BYTES)) {
      if (!IdempotencyKeyField.isAskedBy(request)) {
        KeyedCommand.checkPlain(SessionCommand.commandIn(payload));
      }
      served.admission().requireKeys();
    }
  }

  private ClientResponse done(Applied<Bytes> applied) {
    Bytes result = applied.result();
    ClientResponse done = result == null
        ? new ClientResponse(Outcome.DONE_WITH_NULL, applied.index(), applied.term(), Bytes.EMPTY)
        : new ClientResponse(Outcome.DONE, applied.index(), applied.term(), result);
    History history = served.core().history();
    return history.isForked()
        ? CursorField.addTo(
            done, new Cursor(0, applied.index(), history.name(), applied.term()).toString())
        : done;
  }

  private CompletableFuture<ClientResponse> readChanges(
      ClientAccess<R> rights, Cursor after, Duration timeout) {
    if (!rights.changes()) {
      return refuse(
          "the servers do not let clients read the changes: call RaftNode.Builder.changes");
    }
    // The answer must reach the client before its own timeout.
    CompletableFuture<Changes<Bytes>> found =
        served.admission().encodedChanges(after, timeout.multipliedBy(3).dividedBy(4));
    // The log reader completes the future. All groups need it, and many clients may wait.
    return found.thenComposeAsync(this::answerWith, this::runOnWorker);
  }

  private CompletableFuture<ClientResponse> answerWith(Changes<Bytes> changes) {
    if (changes.entries().isEmpty() && served.api().status().leader() == null) {
      return useAnotherServer(
          served.api().id() + " knows no leader, so there may be later changes");
    }
    Bytes entries = ChangesFormat.write(changes.entries());
    return CompletableFuture.completedFuture(CursorField.addTo(
        new ClientResponse(Outcome.DONE, changes.next(), 0, entries), changes.cursor()));
  }

  /** Runs a task on the worker, or on this thread if the worker has been closed. */
  private void runOnWorker(Runnable task) {
    if (!worker.post(task)) {
      task.run();
    }
  }
}
