// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.model.Bytes;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * For each session of a remote client, the highest number that this server has put on the way into
 * the log of the present term. All lower numbers that the client still sends are ahead of it.
 *
 * <p>It is always safe to forget a number, because the oldest open command of a client names none.
 *
 * <p>The successors of a command that {@code validate} has refused are not passed on. If the
 * refusal is lost, a server with another release or limit may accept the retry behind them.
 */
final class ClientOrder {
  private static final int MAX_SESSIONS = 4096;

  private static final class Passed {
    final SessionId session;
    long highest;

    Passed(SessionId session) {
      this.session = session;
    }
  }

  /** The sessions, from the least recently used one. */
  private final SequencedMap<SessionId, Passed> sessions = new LinkedHashMap<>(16, 0.75f, true);

  /** The session of the last command, which is often that of the next one. */
  private @Nullable Passed latest;

  /**
   * Returns whether a command may go on, and counts it as passed then.
   *
   * @param distance difference to the number of its predecessor, or 0 if it has none
   */
  boolean pass(Bytes payload, int distance) {
    if (!SessionCommand.isValid(payload)) {
      return true; // It is never applied.
    }
    Passed passed = latest;
    if (passed == null || !SessionCommand.isOf(passed.session, payload)) {
      passed = sessions.computeIfAbsent(SessionCommand.sessionOf(payload), Passed::new);
      latest = passed;
      if (sessions.size() > MAX_SESSIONS) {
        sessions.pollFirstEntry();
      }
    }
    long number = SessionCommand.sequenceOf(payload);
    if (distance > 0 && passed.highest < number - distance) {
      return false;
    }
    passed.highest = Math.max(passed.highest, number);
    return true;
  }

  /** Forgets all numbers, because a command that has passed may not reach the log. */
  void clear() {
    if (latest != null) {
      sessions.clear();
      latest = null;
    }
  }
}
