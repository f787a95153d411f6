// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import java.util.BitSet;

/**
 * The client's half of a session. It numbers the commands and keeps those that are outstanding.
 *
 * <p>A command is outstanding until its client knows the outcome or will never send the command
 * again. A client never fills its session if it obeys {@link #mayBegin}.
 *
 * <p>Used by one thread at a time.
 */
public final class OutstandingCommands {
  private final SessionId session;
  private final int window;

  /** The outstanding numbers, modulo the window. */
  private final BitSet outstanding = new BitSet();

  private long lowest = 1;
  private long next = 1;

  /** Creates the client's half of a session that was just opened with these limits. */
  public OutstandingCommands(SessionId session, SessionLimits limits) {
    this.session = session;
    this.window = limits.window();
  }

  /**
   * Returns whether the client may begin another command. If not, the lowest outstanding one must
   * end first.
   */
  public boolean mayBegin() {
    return next - lowest < window;
  }

  /**
   * Begins a command. To repeat the command, send the returned object again.
   *
   * @throws IllegalStateException if {@link #mayBegin} returns false
   */
  public SessionCommand begin(Bytes command) {
    if (!mayBegin()) {
      throw new IllegalStateException("command " + next + " of session " + session
          + " must wait for command " + lowest + ": the window has " + window + " commands");
    }
    // Allocate first, because nobody would end a number without a command.
    SessionCommand numbered = new SessionCommand(session, next, lowest, command);
    outstanding.set(slot(next));
    next++;
    return numbered;
  }

  /** Notes that the client will never send this command again. */
  public void end(SessionCommand command) {
    if (command.sequence() >= lowest && command.sequence() < next) {
      outstanding.clear(slot(command.sequence()));
    }
    while (lowest < next && !outstanding.get(slot(lowest))) {
      lowest++;
    }
  }

  private int slot(long sequence) {
    return (int) (sequence % window);
  }
}
