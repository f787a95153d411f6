// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.text.LegacyPhrases;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a client that have left the {@link CommandChain}, because the idempotency keys
 * stay off, and commands without a key must not fail for that. Only the first one is sent, and no
 * other command with a key, so that these keep their order.
 */
final class CommandsAwaitingKeys<C extends ClientSession.Call> {
  /** Number of retries, about three seconds, in which a healthy cluster switches the keys on. */
  private static final int RETRIES = 16;

  private static final Bytes KEYS_OFF = Bytes.utf8(LegacyPhrases.KEYS_OFF);

  private final CommandChain<C> chain;
  private final Queue<C> aside = new ArrayDeque<>();

  /** Number of retries for the keys since a command with a key last had an outcome. */
  private long retries;

  private boolean isFirstDue;

  CommandsAwaitingKeys(CommandChain<C> chain) {
    this.chain = chain;
  }

  /** Returns whether a command must not be sent now. */
  boolean blocks(C call) {
    return !aside.isEmpty() && call.command().hasKey() && !call.equals(aside.element());
  }

  /** Returns whether an answer says that the keys are off, and counts it then. */
  boolean countRefusal(ClientResponse response) {
    boolean isOff = response.content().equals(KEYS_OFF);
    retries += isOff ? 1 : 0;
    return isOff;
  }

  /**
   * Takes a command out of the chain if the keys stay off. It must be the oldest, because a server
   * concludes from its number that all lower ones are ahead.
   */
  boolean setAside(C call) {
    if (retries <= RETRIES || !chain.isOldest(call)) {
      return false;
    }
    aside.add(call);
    chain.remove(call);
    return true;
  }

  boolean contains(C call) {
    return aside.contains(call);
  }

  void onEnded(C call) {
    if (retries > 0 && call.command().hasKey() && !call.isAbandoned()) {
      retries = 0;
    }
    if (!aside.isEmpty()) {
      isFirstDue |= call.equals(aside.element());
      aside.remove(call);
    }
  }

  /** Returns the command that has just become the first, or null. */
  @Nullable
  C takeDue() {
    C due = isFirstDue ? aside.peek() : null;
    isFirstDue = false;
    return due;
  }
}
