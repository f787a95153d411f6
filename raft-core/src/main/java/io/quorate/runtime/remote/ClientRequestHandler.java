// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.CommandFailedException;
import io.quorate.CompactedException;
import io.quorate.MembershipChangeException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.ServerReport;
import io.quorate.SnapshotFailedException;
import io.quorate.TransferFailedException;
import io.quorate.backup.Backup;
import io.quorate.client.ChangesFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Administer;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientRequest.BeginBackup;
import io.quorate.client.ClientRequest.DecideCommand;
import io.quorate.client.ClientRequest.ForceConfiguration;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.OfferFork;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientRequest.Propose;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientRequest.ReadChanges;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ForkOffer;
import io.quorate.client.KeyedProposal;
import io.quorate.client.LocalBackup;
import io.quorate.client.NamedBackup;
import io.quorate.client.StatusFormat;
import io.quorate.client.UncheckedChange;
import io.quorate.client.WatchTime;
import io.quorate.message.AdminRequest.ChangeMembers;
import io.quorate.message.AdminRequest.Operation;
import io.quorate.message.AdminRequest.TransferLeadership;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.admission.Admission;
import io.quorate.runtime.admission.BackupAdmission;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.proposal.SessionEndedException;
import io.quorate.runtime.request.Obstacles;
import io.quorate.runtime.worker.Failures;
import io.quorate.runtime.worker.RedirectableLogger;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.KeyedCommand;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionOpening;
import io.quorate.spi.ClientRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the requests of remote clients to one group. A worker of its own calls the codec and
 * the checks of the application, because they may be slow, and the network must not wait for them.
 * Queries skip this worker, because all their code runs with the state machine.
 */
final class ClientRequestHandler<C, R> implements Workers.Handler<Runnable> {
  private static final RedirectableLogger LOG = RedirectableLogger.of(ClientRequestHandler.class);

  /** Pause between two checks for commands and queries, because a check waits for the core. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Time after which checked commands stop waiting for the checks of further ones. */
  private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final ServedNode<C, R> served;
  private final RaftNode<C, R> node;
  private final CoreHandle core;
  private final Admission<C, R> admission;
  private final BackupAdmission backups;
  private final @Nullable ClientAccess<R> access;
  private final Workers workers;
  private final Workers.Worker<Runnable> worker;

  /** Reason why this server belongs to no cluster, or null. */
  private volatile @Nullable String noMember;

  private volatile long checkAt;

  /** Checked commands that the loop gets together. */
  private final List<PendingProposal<C, Bytes>> checked = new ArrayList<>();

  /** Number of checked commands that have been submitted. None may be submitted twice. */
  private int submitted;

  /**
   * Answer to the requests for the status in the present batch, or null. All of them have arrived
   * before it was made. With a report for each, a flood of them would delay commands for seconds.
   */
  private @Nullable ClientResponse report;

  ClientRequestHandler(ServedNode<C, R> served, Workers workers) {
    this.served = served;
    this.node = served.api();
    this.core = served.core();
    this.admission = served.admission();
    this.backups = served.backups();
    this.access = served.access();
    this.workers = workers;
    this.worker = workers.worker("clients");
    this.checkAt = workers.nanoTime();
    worker.start(
        this, (failure, tasks) -> Failures.log(LOG, "requests of clients failed", failure));
  }

  @Override
  public long handle(List<Runnable> requests) {
    if (workers.nanoTime() - checkAt >= 0) {
      checkMembership();
    }
    try {
      for (Runnable request : requests) {
        if (!checked.isEmpty() && workers.nanoTime() - checked.get(0).madeAt >= BATCH_NANOS) {
          submitChecked();
        }
        request.run();
      }
    } finally {
      submitChecked();
    }
    report = null;
    return Long.MAX_VALUE;
  }

  private void submitChecked() {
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
        CompletableFuture<?> unused = admission.submit(proposal);
      } catch (Throwable e) {
        proposal.fail(new OutcomeUnknownException(Failures.describe(e)));
      }
    }
    checked.clear();
    submitted = 0;
  }

  private void checkMembership() {
    noMember = admission.whyNoMember();
    checkAt = workers.nanoTime() + CHECK_NANOS;
  }

  /** Starts a request, and passes the answer to the responder. */
  void start(ClientRequest request, ClientRole role, Consumer<ClientResponse> responder) {
    if (request.action() instanceof Ask && workers.nanoTime() - checkAt < 0) {
      carryOut(request, role, responder);
    } else if (!worker.post(() -> carryOut(request, role, responder))) {
      responder.accept(ClientResponse.of(Outcome.TRY_AGAIN, node.id() + " is being closed"));
    }
  }

  private void carryOut(
      ClientRequest request, ClientRole role, Consumer<ClientResponse> responder) {
    ClientRequest.Action action = request.action();
    CompletableFuture<ClientResponse> answer;
    try {
      String outside = noMember;
      if (outside == null && access != null && serve(request, access, responder)) {
        return;
      }
      answer = action instanceof Administer
              || action instanceof OfServer
              || action instanceof DecideCommand
          ? administer(request, role)
          : carryOut(action, Duration.ofMillis(request.timeoutMillis()), outside);
    } catch (Throwable e) {
      answer = CompletableFuture.completedFuture(
          ClientResponse.of(Outcome.REFUSED, Failures.describe(e)));
    }
    respond(answer, responder);
  }

  private static void respond(
      CompletableFuture<ClientResponse> answer, Consumer<ClientResponse> responder) {
    CompletableFuture<?> unused = answer.whenComplete(
        (response, failure) -> responder.accept(failure == null ? response : responseTo(failure)));
  }

  /** Starts a command, a query or the opening of a session. Returns false for other requests. */
  private boolean serve(
      ClientRequest request, ClientAccess<R> rights, Consumer<ClientResponse> responder) {
    ClientRequest.Action action = request.action();
    Duration timeout = Duration.ofMillis(request.timeoutMillis());
    if (action instanceof Propose propose) {
      String obstacle = checkKey(request, propose.payload());
      if (obstacle == null) {
        propose(EntryKind.SESSION_COMMAND, propose.payload(), timeout, responder);
      } else {
        responder.accept(ClientResponse.of(Outcome.TRY_AGAIN, obstacle));
      }
    } else if (action instanceof Ask ask) {
      ClientQueries queries = new ClientQueries(served, rights, workers);
      Duration wait = WatchTime.of(request);
      respond(
          wait == null ? queries.ask(ask, timeout) : queries.watch(ask, timeout, wait), responder);
    } else if (action instanceof OpenSession open) {
      Bytes payload = new SessionOpening(open.mark(), rights.sessions()).toBytes();
      propose(EntryKind.OPEN_SESSION, payload, timeout, responder);
    } else {
      return false;
    }
    return true;
  }

  private void propose(
      EntryKind kind, Bytes payload, Duration timeout, Consumer<ClientResponse> responder) {
    PendingProposal<C, Bytes> proposal;
    try {
      proposal = admission.prepareEncoded(kind, payload, timeout);
    } catch (OverloadedException e) {
      responder.accept(responseTo(e));
      return;
    }
    try {
      checked.add(proposal);
      CompletableFuture<?> unused = proposal
          .future()
          .whenComplete((applied, failure) ->
              responder.accept(failure == null ? done(applied) : responseTo(failure)));
    } catch (Throwable e) {
      // The command is valid, so the client may send it again. A refusal would be final.
      checked.remove(proposal);
      proposal.fail(e);
      responder.accept(ClientResponse.of(Outcome.UNKNOWN, Failures.describe(e)));
    }
  }

  /** Returns why a command with a key must come again later, or null. Throws if it never may. */
  private @Nullable String checkKey(ClientRequest request, Bytes payload) {
    if (!KeyedCommand.isAt(payload, SessionCommand.HEADER_BYTES)) {
      return null;
    }
    if (!KeyedProposal.isAskedBy(request)) {
      KeyedCommand.checkPlain(SessionCommand.commandIn(payload));
    }
    return served.keys().whyNotYet();
  }

  private CompletableFuture<ClientResponse> carryOut(
      ClientRequest.Action action, Duration timeout, @Nullable String outside) {
    if (action instanceof Status) {
      if (report == null) {
        report = new ClientResponse(
            Outcome.DONE, 0, 0, StatusFormat.write(new ServerReport(node.status(), node.health())));
      }
      return CompletableFuture.completedFuture(report);
    }
    if (outside != null) {
      return useAnotherServer(outside);
    }
    if (access == null) {
      return refuse(node.id() + " does not serve clients: call RaftNode.Builder.clients");
    }
    return access.changes()
        ? readChanges(((ReadChanges) action).from(), timeout)
        : refuse("the servers do not let clients read the changes: call RaftNode.Builder.changes");
  }

  private CompletableFuture<ClientResponse> readChanges(long from, Duration timeout) {
    // The answer must reach the client before its own timeout.
    CompletableFuture<Changes<Bytes>> found =
        admission.encodedChanges(from, timeout.multipliedBy(3).dividedBy(4));
    // The log reader completes the future. All groups need it, and many clients may wait.
    return found.thenComposeAsync(this::answerWith, this::runOnWorker);
  }

  private CompletableFuture<ClientResponse> answerWith(Changes<Bytes> changes) {
    if (changes.entries().isEmpty() && node.status().leader() == null) {
      return useAnotherServer(node.id() + " knows no leader, so there may be later changes");
    }
    return CompletableFuture.completedFuture(new ClientResponse(
        Outcome.DONE, changes.next(), 0, ChangesFormat.write(changes.entries())));
  }

  /** Runs a task on the worker, or on this thread if the worker has been closed. */
  private void runOnWorker(Runnable task) {
    if (!worker.post(task)) {
      task.run();
    }
  }

  private CompletableFuture<ClientResponse> administer(ClientRequest asked, ClientRole role) {
    ClientRequest.Action action = asked.action();
    if (action instanceof OfServer request && !request.server().equals(node.id())) {
      return useAnotherServer("this is " + node.id() + ", not " + request.server());
    }
    if (action instanceof Administer) {
      // A witness takes these requests too, because it may be the only server that remains.
      String outside = core.whyNoMember();
      if (outside != null) {
        return useAnotherServer(outside);
      }
      if (node.status().configuration().isEmpty()) {
        return useAnotherServer(node.id() + " does not know the cluster yet");
      }
    }
    String refusal = whyNoOperator(role, access != null);
    if (refusal != null) {
      return refuse(refusal);
    }
    if (action instanceof DecideCommand decide) {
      return decide(decide);
    }
    if (action instanceof BeginBackup) {
      return backups
          .begin(
              NamedBackup.isAskedBy(asked),
              LocalBackup.isAskedBy(asked) ? ReadConsistency.LOCAL : ReadConsistency.LINEARIZABLE)
          .thenApply(Backup::toBytes)
          .thenApply(ClientRequestHandler::answer);
    }
    if (action instanceof OfServer request) {
      return carryOutHere(request);
    }
    Operation operation = ((Administer) action).operation();
    if (operation instanceof ChangeMembers change) {
      UnaryOperator<MembershipChange> description = nothing -> change.change();
      return (UncheckedChange.isAskedBy(asked)
              ? node.changeUnchecked(description)
              : node.change(description))
          .thenApply(now -> answer(StatusFormat.forClients(now)));
    }
    if (operation instanceof TransferLeadership transfer) {
      NodeId target = transfer.target();
      return (target == null ? node.transferLeadership() : node.transferLeadership(target))
          .thenApply(leader -> new ClientResponse(Outcome.DONE, 0, 0, Bytes.utf8(leader.value())));
    }
    throw new IllegalArgumentException("only servers may announce something");
  }

  /**
   * Returns why a client may not administer the cluster, or null if it may. Without TLS, everybody
   * who reaches the port could do so. So the application must have allowed clients.
   *
   * @param servesClients whether the application has called {@code RaftNode.Builder.clients}
   */
  static @Nullable String whyNoOperator(ClientRole role, boolean servesClients) {
    return switch (role) {
      case OPERATOR -> null;
      case CLIENT ->
        "this client may not administer the cluster: its certificate needs the name"
            + " quorate:operator, and a CA that is not among the servers' clientAuthorities";
      case ANYBODY ->
        servesClients
            ? null
            : "this client may not administer the cluster without a certificate: use TLS, or"
                + " allow it to everybody. For that, set openAdministration on each RaftServer (with"
                + " Spring Boot: quorate.open-administration=true), or call"
                + " RaftNode.Builder.clients, which allows commands too";
    };
  }

  private CompletableFuture<ClientResponse> decide(DecideCommand request) {
    return node.decideCommand(request.index(), request.decision()).handle((index, failure) -> {
      if (failure instanceof IllegalArgumentException refusal) {
        return ClientResponse.of(Outcome.REFUSED, String.valueOf(refusal.getMessage()));
      }
      return failure == null ? answer(Bytes.EMPTY) : responseTo(failure);
    });
  }

  private CompletableFuture<ClientResponse> carryOutHere(OfServer request) {
    if (request instanceof ReadBackup read) {
      return backups.source().read(read).thenApply(ClientRequestHandler::answer);
    } else if (request instanceof OfferFork) {
      String objection = core.whyNotLeave();
      return objection == null
          ? CompletableFuture.completedFuture(ForkOffer.of(core.forkPoint()).toResponse())
          : refuse(objection);
    } else if (request instanceof ForceConfiguration force) {
      return admission
          .forceConfiguration(force.last(), force.voters(), force.running())
          .thenApply(now -> answer(StatusFormat.forClients(now)));
    }
    return node.snapshot()
        .thenApply(SnapshotMetadata::lastIncluded)
        .thenApply(
            last -> new ClientResponse(Outcome.DONE, last.index(), last.term(), Bytes.EMPTY));
  }

  private static CompletableFuture<ClientResponse> refuse(String reason) {
    return CompletableFuture.completedFuture(ClientResponse.of(Outcome.REFUSED, reason));
  }

  private static CompletableFuture<ClientResponse> useAnotherServer(String reason) {
    return CompletableFuture.completedFuture(ClientResponse.of(Outcome.TRY_AGAIN, reason));
  }

  private static ClientResponse answer(Bytes content) {
    return new ClientResponse(Outcome.DONE, 0, 0, content);
  }

  private static ClientResponse done(Applied<Bytes> applied) {
    Bytes result = applied.result();
    return result == null
        ? new ClientResponse(Outcome.DONE_WITH_NULL, applied.index(), applied.term(), Bytes.EMPTY)
        : new ClientResponse(Outcome.DONE, applied.index(), applied.term(), result);
  }

  static ClientResponse responseTo(Throwable thrown) {
    Throwable cause = thrown.getCause();
    Throwable failure = thrown instanceof CompletionException && cause != null ? cause : thrown;
    // The state machine of this server may have thrown any exception.
    if (failure instanceof CompactedException compacted) {
      return new ClientResponse(Outcome.COMPACTED, compacted.firstIndex(), 0, Bytes.EMPTY);
    }
    Outcome outcome = Outcome.FAILED;
    if (failure instanceof SessionEndedException) {
      outcome = Outcome.SESSION_ENDED;
    } else if (failure instanceof OutcomeUnknownException unknown) {
      outcome = unknown.isHandled() ? Outcome.RESULT_LOST : Outcome.UNKNOWN;
    } else if (failure instanceof OverloadedException refusal) {
      // A client stays with a server that is overloaded, because the others would be too.
      outcome = Obstacles.isOfLaggingServer(refusal) ? Outcome.TRY_AGAIN : Outcome.OVERLOADED;
    } else if (failure instanceof RaftException && !isFinal(failure)) {
      outcome = Outcome.TRY_AGAIN;
    }
    return ClientResponse.of(
        outcome,
        failure instanceof RaftException known
            ? String.valueOf(known.getMessage())
            : Failures.describe(failure));
  }

  /** Returns whether another attempt would be a new request. */
  private static boolean isFinal(Throwable failure) {
    return failure instanceof CommandFailedException
        || failure instanceof MembershipChangeException
        || failure instanceof TransferFailedException
        || failure instanceof SnapshotFailedException;
  }

  void close() {
    worker.close(Duration.ZERO);
  }
}
