// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.core.api.Refusal;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.RefusedRequests;

/**
 * Decides whether a command without an open attempt fails or gets another one. A command of the
 * queue waits in its place, and any other with the refused requests.
 */
final class CommandRetries<C, R> {
  final OrderedCommandQueue<C, R> queue = new OrderedCommandQueue<>();
  final ClientOrder clientOrder = new ClientOrder();

  private final CallbackExecutor callbacks;
  private final RefusedRequests refused;
  private final boolean retries;

  CommandRetries(CallbackExecutor callbacks, RefusedRequests refused, boolean retries) {
    this.callbacks = callbacks;
    this.refused = refused;
    this.retries = retries;
  }

  /** Proposes a command again after a leader has lost it, or fails it. */
  void retry(PendingProposal<C, R> command) {
    if (retries) {
      again(command);
    } else {
      leave(command);
      callbacks.fail(command, command.notRetried());
    }
  }

  /**
   * Fails a command for this reason. If an earlier attempt may be in the log, or another leader may
   * take it, proposes the command again instead.
   */
  void refuse(PendingProposal<C, R> command, Refusal reason) {
    leave(command);
    if (reason == Refusal.NOT_LEADER || reason == Refusal.TRANSFERRING) {
      again(command);
    } else if (!command.mayBeApplied() || reason == Refusal.STOPPED) {
      refused.onRefused(command, reason);
    } else if (command.keepsPlace) {
      queue.retry(command, OrderedCommandQueue.LONG_PAUSE);
    } else {
      refused.addForLater(command);
    }
  }

  /** Proposes a command again soon, unless the cluster has removed this server. */
  void again(PendingProposal<C, R> command) {
    leave(command);
    if (command.keepsPlace && !refused.isRemoved()) {
      queue.retry(command, OrderedCommandQueue.SHORT_PAUSE);
    } else {
      refused.onRefused(command, Refusal.NOT_LEADER);
    }
  }

  private void leave(PendingProposal<C, R> command) {
    command.isQueued = false;
    if (command.isOfClient()) {
      clientOrder.clear();
    }
  }

  /** Handles the commands that wait in the queue as if they were refused. */
  void refuseQueued(Refusal reason) {
    queue.takeQueued().forEach(command -> refuse(command, reason));
  }

  /** Ends the pauses, because the next attempts meet another leader or a new session. */
  void hasten() {
    queue.restart();
    refused.hasten();
  }
}
