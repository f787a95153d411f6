// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.session.SessionCommand;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The open commands of a remote client that are not urgent, in their order. Each attempt names its
 * {@link PredecessorField}, and the server refuses it unless it has passed on that one.
 *
 * <p>The chain holds back the attempts that would be refused: a command is sent only if it is the
 * oldest, or if its predecessor is at the same server since the last failure. So the client resends
 * from its oldest command, and only that one pauses.
 *
 * <p>An overloaded server gets as many commands as it had taken. After four such windows, it gets
 * one more with each result. So few commands travel twice.
 *
 * <p>So one caller can delay another in these cases:
 *
 * <ul>
 *   <li>The commands behind a refused attempt wait for its upload and for the results of all
 *       earlier commands.
 *   <li>A command that waits for room can delay all threads if an attempt of that command, or of a
 *       later command of the same thread, got no answer.
 *   <li>{@link LoadShedding} holds back a queued command that would time out behind the client's
 *       own backlog, and the later commands with it. With a distant server or a slow disk, the
 *       backlog may be that of other callers. The later commands then lose time, at most until that
 *       command's deadline.
 * </ul>
 *
 * <p>Queued commands reach the log late, especially after a change of leader, so a server's backlog
 * can reach its peak after the last request.
 *
 * <p>Other threads do not pass a lost attempt after some time, because that attempt can arrive
 * later still, and overtake an earlier command of its thread.
 */
final class CommandChain<C extends ClientSession.Call> {
  private static final long UNLIMITED = Integer.MAX_VALUE;
  private static final int STEADY_WINDOWS = 4;

  /** The place of one command. */
  static final class Link<C extends ClientSession.Call> {
    private final C call;
    private @Nullable Link<C> previous;
    private @Nullable Link<C> next;

    /** The number belongs to the present session. Attempts of an ended one cannot overtake. */
    private boolean isInSession;

    private long number;
    private boolean isHeld;

    // The last attempt.
    private @Nullable Object server;
    private long generation;

    private Link(C call) {
      this.call = call;
    }

    /** Returns the difference to the number of the predecessor, or 0 if there is none. */
    int distance() {
      return isInSession && previous != null ? (int) (number - previous.number) : 0;
    }
  }

  private @Nullable Link<C> oldest;
  private @Nullable Link<C> newest;
  private int held;

  /** Rises when an attempt fails, because the attempts behind it will fail too. */
  private long generation = 1;

  /** Number of commands that an overloaded server gets at once. */
  private long window = UNLIMITED;

  /** Number of results before the window grows again. */
  private long steadyResults;

  @SuppressWarnings("unchecked") // only add gives a command its link
  private @Nullable Link<C> linkOf(C call) {
    return (Link<C>) call.command().link;
  }

  void add(C call) {
    Link<C> link = new Link<>(call);
    call.command().link = link;
    link.previous = newest;
    if (newest == null) {
      oldest = link;
    } else {
      newest.next = link;
    }
    newest = link;
  }

  /** Removes a command that will never be sent again. Needs no memory. */
  void remove(C call) {
    Link<C> link = linkOf(call);
    if (link == null) {
      return;
    }
    setHeld(link, false);
    if (link.previous == null) {
      oldest = link.next;
    } else {
      link.previous.next = link.next;
    }
    if (link.next == null) {
      newest = link.previous;
    } else {
      link.next.previous = link.previous;
    }
    link.previous = null;
    link.next = null;
    call.command().link = null;
  }

  /** Widens the window, unless the server has lately shown its limit. */
  void onResult() {
    if (steadyResults > 0) {
      steadyResults--;
    } else {
      window++;
    }
  }

  /** Returns whether all earlier commands have their numbers in the present session. */
  boolean mayNumber(C call) {
    Link<C> link = linkOf(call);
    return link == null || link.previous == null || link.previous.isInSession;
  }

  void onNumbered(C call, SessionCommand numbered) {
    Link<C> link = linkOf(call);
    if (link != null) {
      link.isInSession = true;
      link.number = numbered.sequence();
      setHeld(link, false);
    }
  }

  void onSessionEnded() {
    for (Link<C> link = oldest; link != null && link.isInSession; link = link.next) {
      link.isInSession = false;
    }
  }

  /** Holds a command until the next {@link #release} at which it is its turn. */
  void hold(C call) {
    Link<C> link = linkOf(call);
    if (link != null) {
      setHeld(link, true);
    }
  }

  /** Notes that a command waits for a new number or for a time, and not for its turn. */
  void unhold(C call) {
    Link<C> link = linkOf(call);
    if (link != null) {
      setHeld(link, false);
    }
  }

  /** Returns whether a command may go to this server now, and holds it otherwise. */
  boolean begin(C call, Object server) {
    Link<C> link = linkOf(call);
    if (link == null) {
      return true;
    }
    Link<C> previous = link.isInSession ? link.previous : null;
    setHeld(link, !isReady(link) || (previous != null && !server.equals(previous.server)));
    link.server = server;
    link.generation = generation;
    return !link.isHeld;
  }

  @Nullable
  C oldest() {
    return oldest == null ? null : oldest.call;
  }

  @Nullable
  C after(C call) {
    Link<C> link = linkOf(call);
    return link == null || link.next == null ? null : link.next.call;
  }

  private boolean isReady(Link<C> link) {
    Link<C> previous = link.previous;
    return previous == null
        || !link.isInSession
        || (previous.generation == generation
            // The earlier commands would take the room that this one has lacked.
            && !link.call.command().lacksRoom
            && previous.call.command().retries.isUnderWay()
            && ahead(link) < window);
  }

  private long ahead(Link<C> link) {
    return oldest == null ? 0 : link.number - oldest.number;
  }

  void onOverloaded(C call) {
    Link<C> link = linkOf(call);
    if (link != null && link.isInSession && link.generation == generation) {
      window = Math.max(1, ahead(link));
      steadyResults = STEADY_WINDOWS * ahead(link);
    }
  }

  /** Lets the server get at most so many commands, until results come. */
  void narrow(long commands) {
    if (commands < window) {
      window = Math.max(1, commands);
      steadyResults = 0;
    }
  }

  /** Notes a failed attempt. Returns whether the command is held behind an earlier one. */
  boolean onFailed(C call) {
    Link<C> link = linkOf(call);
    if (link == null) {
      return false;
    }
    generation += link.generation == generation ? 1 : 0;
    setHeld(link, link.distance() > 0);
    return link.isHeld;
  }

  private void setHeld(Link<C> link, boolean isHeld) {
    held += Boolean.compare(isHeld, link.isHeld);
    link.isHeld = isHeld;
  }

  /** Passes on the held commands whose turn has come. Stops early if the sender ends one. */
  void release(Consumer<C> sender) {
    int unseen = held;
    for (Link<C> link = oldest; link != null && unseen > 0; link = link.next) {
      if (link.isHeld) {
        unseen--;
        if (isReady(link)) {
          setHeld(link, false);
          sender.accept(link.call);
        }
      }
    }
  }
}
