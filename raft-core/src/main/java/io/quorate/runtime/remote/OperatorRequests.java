// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static io.quorate.runtime.remote.Responses.answer;
import static io.quorate.runtime.remote.Responses.refuse;
import static io.quorate.runtime.remote.Responses.responseTo;
import static io.quorate.runtime.remote.Responses.useAnotherServer;

import io.quorate.MembershipChangeException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Administer;
import io.quorate.client.ClientRequest.BeginBackup;
import io.quorate.client.ClientRequest.DecideCommand;
import io.quorate.client.ClientRequest.ForceConfiguration;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.OfferFork;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientRequest.TakeSnapshot;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ForcedConfigurationCandidate;
import io.quorate.client.HeldLock;
import io.quorate.client.LockDirectory;
import io.quorate.client.RequestFlag;
import io.quorate.client.StatusFormat;
import io.quorate.concurrent.RequestFuture;
import io.quorate.message.types.AdminRequest.ChangeMembers;
import io.quorate.message.types.AdminRequest.FinishUpgrade;
import io.quorate.message.types.AdminRequest.Operation;
import io.quorate.message.types.AdminRequest.TransferLeadership;
import io.quorate.model.Bytes;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.ClientRole;
import io.quorate.text.FailureReason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Carries out the requests that only an operator may make. Runs on the worker for clients. */
record OperatorRequests(ServedNode<?, ?> served) {
  /** Starts a request if this server can take it, and if the client may make it. */
  CompletableFuture<ClientResponse> start(ClientRequest request, ClientRole role) {
    String obstacle = whyNotHere(request.action());
    if (obstacle != null) {
      return useAnotherServer(obstacle);
    }
    String refusal = whyNoOperator(role);
    return refusal == null ? carryOut(request) : refuse(refusal);
  }

  private @Nullable String whyNotHere(ClientRequest.Action action) {
    NodeId self = served.api().id();
    if (action instanceof OfServer request && !request.server().equals(self)) {
      return "this is " + self + ", not " + request.server();
    } else if (action instanceof ClientRequest.OfLocks) {
      return served.admission().whyNoMember();
    } else if (!(action instanceof Administer)) {
      return null;
    }
    // A witness takes these requests too, because it may be the only server that remains.
    String outside = served.core().whyNoMember();
    return outside == null && served.api().status().configuration().isEmpty()
        ? self + " does not know the cluster yet"
        : outside;
  }

  /** Returns why a client may not administer the cluster, or null if it may. */
  static @Nullable String whyNoOperator(ClientRole role) {
    return switch (role) {
      case OPERATOR -> null;
      case CLIENT ->
        "this client may not administer the cluster: its certificate needs the name"
            + " quorate:operator, and a CA that is not among the servers' clientAuthorities";
      case ANYBODY ->
        "this client may not administer the cluster without a certificate: use TLS, or allow it"
            + " to everybody who reaches the port. For that, set openAdministration on each server"
            + " (with Spring Boot: quorate.open-administration=true)";
    };
  }

  private CompletableFuture<ClientResponse> carryOut(ClientRequest request) {
    ClientRequest.Action action = request.action();
    if (action instanceof Administer administer) {
      return administer(administer.operation(), request);
    } else if (action instanceof DecideCommand decide) {
      return decide(decide);
    } else if (action instanceof ClientRequest.OfLocks) {
      return useLocks(served, request);
    } else if (action instanceof TakeSnapshot) {
      return served
          .api()
          .snapshot()
          .thenApply(SnapshotMetadata::lastIncluded)
          .thenApply(
              last -> new ClientResponse(Outcome.DONE, last.index(), last.term(), Bytes.EMPTY));
    } else if (action instanceof BeginBackup) {
      ReadConsistency consistency = RequestFlag.UNCONFIRMED_BACKUP.isAskedBy(request)
          ? ReadConsistency.LOCAL
          : ReadConsistency.LINEARIZABLE;
      return served
          .backups()
          .begin(RequestFlag.NAMED_BACKUP_SERVER.isAskedBy(request), consistency)
          .thenApply(backup -> answer(backup.toBytes()));
    } else if (action instanceof ReadBackup read) {
      return served.backups().source().read(read).thenApply(Responses::answer);
    } else if (action instanceof OfferFork) {
      String objection = served.core().whyNotLeave();
      return objection == null
          ? CompletableFuture.completedFuture(
              ForcedConfigurationCandidate.of(served.core().forkPoint()).toResponse())
          : refuse(objection);
    } else if (action instanceof ForceConfiguration force) {
      return served
          .admission()
          .forceConfiguration(force.last(), force.voters(), force.running())
          .thenApply(now -> answer(StatusFormat.forClients(now)));
    } else {
      throw new IllegalStateException("unhandled request of an operator: " + action);
    }
  }

  private CompletableFuture<ClientResponse> administer(Operation operation, ClientRequest asked) {
    RaftNode<?, ?> node = served.api();
    if (operation instanceof ChangeMembers change) {
      UnaryOperator<MembershipChange> description = _ -> change.change();
      return (RequestFlag.SKIP_CHECKS.isAskedBy(asked)
              ? node.changeUnchecked(description)
              : node.change(description))
          .thenApply(now -> answer(StatusFormat.forClients(now)));
    }
    if (operation instanceof TransferLeadership transfer) {
      NodeId target = transfer.target();
      return (target == null ? node.transferLeadership() : node.transferLeadership(target))
          .thenApply(leader -> answer(Bytes.utf8(leader.value())));
    }
    if (operation instanceof FinishUpgrade) {
      return tellWhetherFinished();
    }
    throw new IllegalArgumentException("only servers may announce something");
  }

  /** Answers the CLI of preview 10, which asks to finish the upgrade from preview 9. */
  private CompletableFuture<ClientResponse> tellWhetherFinished() {
    var status = served.core().status();
    boolean isWitness = status.configuration().member(status.self()).isWitness();
    return isWitness || served.hasOldRules().getAsBoolean()
        ? RequestFuture.failed(new MembershipChangeException(
            "this server runs a release whose leaders finish the upgrade by themselves."
                + " See \"quorate status\", or ask a server of preview 10"))
        : CompletableFuture.completedFuture(answer(Bytes.EMPTY));
  }

  private static <C, R> CompletableFuture<ClientResponse> useLocks(
      ServedNode<C, R> node, ClientRequest request) {
    LockDirectory<C, R> locks = node.admission().locks();
    if (locks == null) {
      return refuse(
          FailureReason.NOT_STRUCTURES,
          "group " + request.group().value() + " is not that of the structures"
              + ": choose it with --group");
    }
    Duration timeout = Duration.ofMillis(request.timeoutMillis());
    if (request.action() instanceof ClientRequest.ListLocks list) {
      return node.admission()
          .read(
              () -> answer(HeldLock.write(
                  locks.holders(list.ofElections(), list.after(), HeldLock.MAX_PAGE))),
              ReadConsistency.LINEARIZABLE,
              timeout);
    }
    if (!(request.action() instanceof ClientRequest.ReleaseLock release)) {
      throw new IllegalStateException("unhandled request: " + request.action());
    }
    // The index 0 tells ToolClient.releaseLock that there was no such handle.
    return node.api()
        .propose(locks.releaseOf(release.lock(), release.fence()), timeout)
        .thenApply(applied -> new ClientResponse(
            Outcome.DONE,
            locks.hasReleased(applied.result()) ? applied.index() : 0,
            0,
            Bytes.EMPTY));
  }

  private CompletableFuture<ClientResponse> decide(DecideCommand request) {
    return served
        .api()
        .decideCommand(request.index(), request.decision())
        .handle((index, failure) -> {
          if (failure instanceof IllegalArgumentException refusal) {
            return ClientResponse.of(Outcome.REFUSED, String.valueOf(refusal.getMessage()));
          }
          return failure == null ? answer(Bytes.EMPTY) : responseTo(failure);
        });
  }
}
