// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admission;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.session.KeyedCommand;
import io.quorate.spi.RequestFuture;
import io.quorate.text.LegacyPhrases;
import java.time.Duration;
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
    BooleanSupplier areOn) {
  /** Proposes a command of the application. */
  public CompletableFuture<Applied<R>> propose(String key, C command, Duration timeout) {
    KeyedCommand.checkKey(requireNonNull(key, "key"));
    if (application.isWitness()) {
      return RequestFuture.failed(admission.noStateMachine());
    }
    requireKeys();
    return admission.propose(
        key, command, timeout, 0, areOn.getAsBoolean() ? null : this::holdBack);
  }

  private void holdBack(PendingProposal<C, R> proposal) {
    proposal.awaitKeys(areOn);
    CompletableFuture<?> unused = admission.submit(proposal);
  }

  /**
   * Returns why a remote client must send its command with a key again later, or null.
   *
   * @throws IllegalStateException if this server takes no such commands
   */
  public @Nullable String whyNotYet() {
    requireKeys();
    return areOn.getAsBoolean() ? null : LegacyPhrases.KEYS_OFF;
  }

  private void requireKeys() {
    if (application.keys() == null) {
      throw new IllegalStateException(
          node.self() + " takes no idempotency keys: call RaftNode.Builder.keys");
    }
  }
}
