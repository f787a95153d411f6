// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admission;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.UnavailableException;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.session.KeyedCommand;
import io.quorate.spi.RequestFuture;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The entrance for commands with an idempotency key. None may enter the log before the entry that
 * switches the keys on, because only that entry keeps older servers from applying it.
 *
 * @param areOn tells whether this server has applied that entry
 */
public record KeyAdmission<C, R>(
    NodeContext node,
    Application<C, R> application,
    Admission<C, R> admission,
    WatchAdmission watches,
    BooleanSupplier areOn) {
  private static final String NOT_ON = "the idempotency keys are not switched on yet: that needs a"
      + " leader that has called RaftNode.Builder.keys, and all members must run, with a release, a"
      + " transport and a storage that support keys";

  /** Proposes a command of the application. */
  public CompletableFuture<Applied<R>> propose(String key, C command, Duration timeout) {
    KeyedCommand.checkKey(requireNonNull(key, "key"));
    if (application.isWitness()) {
      return RequestFuture.failed(admission.noStateMachine());
    }
    requireKeys();
    return admission.propose(
        key, command, timeout, 0, areOn.getAsBoolean() ? null : held -> holdBack(held, timeout));
  }

  private void holdBack(PendingProposal<C, R> proposal, Duration timeout) {
    CompletableFuture<?> unused = watches
        .watch(
            () -> areOn.getAsBoolean() ? Optional.of(true) : Optional.empty(),
            ReadConsistency.LOCAL,
            timeout)
        .whenComplete((on, failure) -> {
          while (!tryToPassOn(proposal, failure == null && on.isPresent(), failure)) {
            RequestFuture.awaitMemory();
          }
        });
  }

  /** Returns false if there is no memory. The loop does not know the proposal's deadline yet. */
  private boolean tryToPassOn(
      PendingProposal<C, R> proposal, boolean isOn, @Nullable Throwable failure) {
    try {
      if (isOn) {
        CompletableFuture<?> unused = admission.submit(proposal);
      } else if (failure == null || failure instanceof ReadTimeoutException) {
        proposal.fail(new UnavailableException(NOT_ON));
      } else {
        proposal.fail(failure);
      }
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  /**
   * Returns why a remote client must send its command with a key again later, or null.
   *
   * @throws IllegalStateException if this server takes no such commands
   */
  public @Nullable String whyNotYet() {
    requireKeys();
    return areOn.getAsBoolean() ? null : NOT_ON;
  }

  private void requireKeys() {
    if (application.keys() == null) {
      throw new IllegalStateException(
          node.self() + " takes no idempotency keys: call RaftNode.Builder.keys");
    }
  }
}
