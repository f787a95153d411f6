// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.client.KeyWaitTimeout;
import io.quorate.core.RaftCore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The commands of this server's callers that wait until the idempotency keys are on, and the later
 * commands, which wait behind them for their {@link KeyWaitTimeout}. None of them has a place in
 * the {@link OrderedCommandQueue} yet.
 */
final class CommandsAwaitingKeys<C, R> {
  private final KeyWaitTimeout keyWait = new KeyWaitTimeout();

  /** The commands in the order of their arrival. */
  private List<PendingProposal<C, R>> waiting = new ArrayList<>();

  /** A command without a key waits. */
  private boolean hasPlain;

  private long checkAt = Long.MIN_VALUE;

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Keeps a new command if it must wait, and returns whether it has done so. */
  boolean keeps(PendingProposal<C, R> command, long now) {
    boolean mustWait = command.lacksKeys()
        || (!isEmpty() && (hasPlain || command.hasKey() || !keyWait.isOver(now) || areKeysOn()));
    if (mustWait) {
      add(command);
    }
    return mustWait;
  }

  /** The first command has lacked the keys, and the applier may switch them on at any moment. */
  private boolean areKeysOn() {
    return !waiting.get(0).lacksKeys();
  }

  private void add(PendingProposal<C, R> command) {
    waiting.add(command);
    hasPlain |= !command.hasKey();
  }

  /** Passes on the commands that need not wait any more, in their order. */
  void release(RaftCore core, long now, Consumer<PendingProposal<C, R>> queue) {
    if (areKeysOn()) {
      takeAll().forEach(queue);
      return;
    } else if (now < checkAt) {
      return;
    }
    checkAt = now + OrderedCommandQueue.SHORT_PAUSE;
    // The time counts from when the state reaches the present term, as a replay may bring the keys.
    if (core.leader() != null && core.termAt(core.lastApplied()) == core.term()) {
      keyWait.begin(now);
    }
    List<PendingProposal<C, R>> all = takeAll();
    KeyWaitTimeout.Scan scan = new KeyWaitTimeout.Scan();
    for (int i = 0; i < all.size(); i++) {
      long rest = all.get(i).deadline - now;
      if (!all.get(i).hasKey() && (keyWait.isOver(now) || keyWait.hasLasted(rest, now))) {
        scan.onWaitOver(all.get(i).thread, i);
      }
    }
    for (int i = 0; i < all.size(); i++) {
      PendingProposal<C, R> command = all.get(i);
      if (command.hasKey()) {
        scan.onKey(command.thread);
        add(command);
      } else if (scan.holds(command.thread, i)) {
        add(command);
      } else {
        queue.accept(command);
      }
    }
  }

  /** Removes all commands, and returns those that are still open. */
  List<PendingProposal<C, R>> takeAll() {
    List<PendingProposal<C, R>> all = waiting;
    waiting = new ArrayList<>();
    hasPlain = false;
    all.removeIf(PendingProposal::isOver);
    return all;
  }
}
