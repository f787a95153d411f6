// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.session.OutstandingCommands;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** The session of a client, and the commands that wait for it. Confined to the event loop. */
final class ClientSession {
  private @Nullable OutstandingCommands commands;
  private @Nullable SessionId id;
  private boolean isOpening;

  /** Commands that have no number yet, because there is no session, or no room in its window. */
  private final ArrayDeque<CommandCall<?>> waiting = new ArrayDeque<>();

  /** Adds a command that needs a number. */
  void add(CommandCall<?> call) {
    waiting.add(call);
  }

  /** Returns whether a new session must be opened now, and notes that the caller does so. */
  boolean mustOpen() {
    boolean mustOpen = commands == null && !isOpening && !waiting.isEmpty();
    isOpening |= mustOpen;
    return mustOpen;
  }

  /** Notes that the cluster has opened a session. */
  void onOpened(SessionId opened) {
    isOpening = false;
    id = opened;
    commands = new OutstandingCommands(opened, SessionLimits.CLIENTS);
  }

  /** Notes that no session could be opened. */
  void onOpeningFailed() {
    isOpening = false;
  }

  /** Returns the next command with its number, or null if none can begin. */
  @Nullable
  CommandCall<?> begin() {
    // A command that began after its deadline might have an effect, but nobody would know.
    while (!waiting.isEmpty()
        && (waiting.peek().future.isDone() || waiting.peek().isOver())) {
      waiting.remove();
    }
    if (waiting.isEmpty() || commands == null || !commands.mayBegin()) {
      return null;
    }
    CommandCall<?> call = waiting.remove();
    call.numbered = commands.begin(call.command);
    return call;
  }

  /** Notes that a command will never be sent again. */
  void end(CommandCall<?> call) {
    if (commands != null && call.numbered != null && call.numbered.session().equals(id)) {
      commands.end(call.numbered);
    }
  }

  /** Notes that the session of a command has ended. */
  void onEnded(CommandCall<?> call) {
    if (call.numbered != null && call.numbered.session().equals(id)) {
      commands = null;
    }
  }
}
