// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.session.OutstandingCommands;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The session of a remote client, and the commands that wait for it (dissertation §6.3). It decides
 * when a session is opened, when a command gets its number, and which commands may move to the next
 * session. The owner has the clock and the network: {@code RaftClient}, or the simulation.
 *
 * <p>Used by one thread at a time.
 *
 * @param <C> type of the owner's calls
 */
public final class ClientSession<C extends ClientSession.Call> {
  /** A command, as the owner keeps it. */
  public interface Call {
    /** Returns the command. */
    RetriedCommand command();

    /** Returns whether nobody waits for the outcome any more, as after the deadline. */
    boolean isAbandoned();
  }

  /** The actions that the session asks of its owner. They may call the session again. */
  public interface Owner<C> {
    /** Asks a server for a session, and later calls {@link #onOpened} or {@link #onNotOpened}. */
    void open();

    /** Sends a command that has just got its number, and retries it until it has an outcome. */
    void send(C call);

    /** Fails a command that must not be sent again, and calls {@link #end}. */
    void giveUp(C call);
  }

  private record Open(SessionId id, OutstandingCommands numbers) {}

  private final SessionLimits limits;
  private final Owner<C> owner;

  /** Commands that have no number yet, because there is no session, or no room in its window. */
  private final Queue<C> waiting = new ArrayDeque<>();

  private @Nullable Open session;
  private boolean isOpening;

  /** Creates the state of a client without a session. The servers apply these limits. */
  public ClientSession(SessionLimits limits, Owner<C> owner) {
    this.limits = limits;
    this.owner = owner;
  }

  /** Adds a command, and sends it as soon as it can get a number. */
  public void add(C call) {
    waiting.add(call);
    sendWaiting();
  }

  /** Sends the commands that can get a number now. Opens a session if they need one. */
  public void sendWaiting() {
    while (hasWaiting() && session != null && session.numbers.mayBegin()) {
      C call = waiting.remove();
      call.command().numbered = session.numbers.begin(call.command().bytes);
      owner.send(call);
    }
    if (hasWaiting() && session == null && !isOpening) {
      isOpening = true;
      owner.open();
    }
  }

  private boolean hasWaiting() {
    // A command that began after its deadline might have an effect, but nobody would know.
    while (!waiting.isEmpty() && waiting.element().isAbandoned()) {
      waiting.remove();
    }
    return !waiting.isEmpty();
  }

  /**
   * Returns whether a further command would wait for the outcome of earlier ones. An urgent command
   * then goes to a second session. Reserved numbers would not do, because one command that is
   * retried for long keeps the whole window from moving.
   */
  public boolean isBacklogged() {
    return session == null ? waiting.size() >= limits.window() : !session.numbers.mayBegin();
  }

  /** Returns the commands that have no number. */
  public List<C> waiting() {
    return List.copyOf(waiting);
  }

  /** Notes that the cluster has opened a session. */
  public void onOpened(SessionId id) {
    isOpening = false;
    session = new Open(id, new OutstandingCommands(id, limits));
    sendWaiting();
  }

  /**
   * Notes that a server has not opened a session. If it has refused this client, the waiting
   * commands fail. The owner calls {@link #openAgain} after a pause.
   *
   * @param response answer of the server, or null if there is none
   */
  public void onNotOpened(@Nullable ClientResponse response) {
    if (response != null && response.outcome() == Outcome.REFUSED) {
      waiting().forEach(owner::giveUp);
    }
  }

  /** Tries to open a session again, if commands still wait for one. */
  public void openAgain() {
    isOpening = false;
    sendWaiting();
  }

  /**
   * Notes that a server has rejected an attempt because its session has ended. The command moves to
   * the next session, unless an earlier attempt may have been applied: the new session would not
   * recognize the duplicate.
   */
  public void onExpired(C call) {
    RetriedCommand command = call.command();
    if (session != null && isIn(session, command.numbered)) {
      session = null;
    }
    if (command.retries.isUnknown()) {
      owner.giveUp(call);
    } else {
      command.numbered = null;
      add(call);
    }
  }

  /**
   * Notes that a command will never be sent again. This may make room in the window, so
   * {@link #sendWaiting} must follow.
   */
  public void end(C call) {
    SessionCommand numbered = call.command().numbered;
    if (session != null && numbered != null && isIn(session, numbered)) {
      session.numbers.end(numbered);
    }
  }

  /** Needs no memory, unlike the first call of a record's {@code equals}. */
  private static boolean isIn(Open session, @Nullable SessionCommand command) {
    return command != null
        && command.session().index() == session.id.index()
        && command.session().mark() == session.id.mark();
  }
}
