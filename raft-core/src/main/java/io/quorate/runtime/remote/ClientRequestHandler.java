// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static io.quorate.runtime.remote.Responses.refuse;
import static io.quorate.runtime.remote.Responses.respond;
import static io.quorate.runtime.remote.Responses.useAnotherServer;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Administer;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientRequest.DecideCommand;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientRequest.Propose;
import io.quorate.client.ClientRequest.ReadChanges;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.GroupIdentity;
import io.quorate.client.IdentityFields;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.ClientRole;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes each request of a remote client to one group on, by its kind. A worker of its own calls
 * the codec and the checks of the application, because they may be slow, and the network must not
 * wait for them. Queries skip this worker, because all their code runs with the state machine.
 */
final class ClientRequestHandler<C, R> implements Workers.Handler<Runnable> {
  private static final SafeLogger LOG = SafeLogger.limited(ClientRequestHandler.class);

  /** Pause between two checks for commands and queries, because a check waits for the core. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final ServedNode<C, R> served;
  private final Workers workers;

  private final Workers.Worker<Runnable> worker;
  private final ApplicationRequests<C, R> application;

  /** Reason why this server belongs to no cluster, or null. */
  private volatile @Nullable String noMember;

  private volatile long checkAt;

  /** Only the worker writes it. */
  private volatile GroupIdentity identity = GroupIdentity.NONE_YET;

  /**
   * Answers to the requests for the status in the present batch. All of them have arrived before
   * the answers were made. With a report for each, a flood of them would delay commands for
   * seconds.
   */
  private @Nullable ClientResponse report;

  ClientRequestHandler(ServedNode<C, R> served, Workers workers) {
    this.served = served;
    this.workers = workers;
    this.worker = workers.worker("clients");
    this.checkAt = workers.nanoTime();
    this.application = new ApplicationRequests<>(served, workers, worker);
    worker.start(
        this, (failure, tasks) -> Failures.log(LOG, "requests of clients failed", failure));
  }

  @Override
  public long handle(List<Runnable> requests) {
    if (workers.nanoTime() - checkAt >= 0) {
      checkMembership();
    }
    if (!identity.isKnown()) {
      identity = served.identity();
    }
    try {
      for (Runnable request : requests) {
        application.submitIfDue();
        request.run();
      }
    } finally {
      application.submitChecked();
    }
    report = null;
    return Long.MAX_VALUE;
  }

  private void checkMembership() {
    noMember = served.admission().whyNoMember();
    checkAt = workers.nanoTime() + CHECK_NANOS;
  }

  ServedNode<C, R> served() {
    return served;
  }

  /** Starts a request, and passes the answer to the responder. */
  void start(ClientRequest request, ClientRole role, Consumer<ClientResponse> responder) {
    if (request.action() instanceof Ask && identity.isKnown() && workers.nanoTime() - checkAt < 0) {
      admit(request, role, responder);
    } else if (!worker.post(() -> admit(request, role, responder))) {
      responder.accept(
          ClientResponse.of(Outcome.TRY_AGAIN, served.api().id() + " is being closed"));
    }
  }

  /** Carries out a request unless it is meant for another cluster. */
  private void admit(ClientRequest request, ClientRole role, Consumer<ClientResponse> responder) {
    GroupIdentity own = identity;
    if (!own.isKnown()
        && isForApplication(request.action())
        && Objects.equals(own.bytes(), IdentityFields.expectedBy(request))) {
      // This client takes no identity from this address, so it could not recognize the cluster.
      responder.accept(IdentityFields.refusal(served.api().id(), own));
    } else if (!IdentityFields.mustName(request, own)) {
      carryOut(request, role, responder);
    } else if (IdentityFields.admits(request, own)) {
      // The group can get its identity while the request waits. A client that did not learn it
      // from the answer would later accept any cluster.
      boolean isFinal = own.isKnown() || request.action() instanceof Status;
      carryOut(
          request,
          role,
          response ->
              responder.accept(IdentityFields.naming(isFinal ? own : served.identity(), response)));
    } else {
      responder.accept(IdentityFields.refusal(served.api().id(), own));
    }
  }

  private void carryOut(
      ClientRequest request, ClientRole role, Consumer<ClientResponse> responder) {
    ClientRequest.Action action = request.action();
    CompletableFuture<ClientResponse> answer;
    try {
      if (isForApplication(action)) {
        String outside = noMember;
        if (outside == null) {
          application.start(request, responder);
          return;
        }
        answer = useAnotherServer(outside);
      } else if (action instanceof Administer
          || action instanceof OfServer
          || action instanceof ClientRequest.OfLocks
          || action instanceof DecideCommand) {
        answer = new OperatorRequests(served).start(request, role);
      } else if (action instanceof Status) {
        answer = CompletableFuture.completedFuture(report());
      } else {
        throw new IllegalStateException("unhandled request: " + action);
      }
    } catch (Throwable e) {
      answer = refuse(Failures.describe(e));
    }
    respond(answer, responder);
  }

  private static boolean isForApplication(ClientRequest.Action action) {
    return action instanceof Propose
        || action instanceof Ask
        || action instanceof OpenSession
        || action instanceof ReadChanges;
  }

  private ClientResponse report() {
    if (report == null) {
      report = Responses.answer(served.report());
    }
    return report;
  }

  void close() {
    worker.close(Duration.ZERO);
  }
}
