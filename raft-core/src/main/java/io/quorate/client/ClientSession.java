// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.session.OutstandingCommands;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionId;
import io.quorate.session.SessionLimits;
import io.quorate.text.FailureReason;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The session of a remote client, and the commands that wait for it (dissertation §6.3). It decides
 * when a session is opened, when a command gets its number, and which commands may move to the next
 * session. Its {@link CommandChain} keeps their order. The owner has the clock and the network:
 * {@code RaftClient}, or the simulation.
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

    /** Returns the time at which the command must have ended, on the clock of the owner. */
    long deadline();
  }

  /** The actions that the session asks of its owner. They may call the session again. */
  public interface Owner<C> {
    /** Asks a server for a session, and later calls {@link #onOpened} or {@link #onNotOpened}. */
    void open();

    /** Sends a command if {@link #begin} agrees, and retries it until it has an outcome. */
    void send(C call);

    /** Fails a command that must not be sent again, and calls {@link #end}. */
    void giveUp(C call);

    /** Does the same for a command that would get no result in time, and has had no effect. */
    default void shed(C call) {
      giveUp(call);
    }

    /** Returns the time in nanoseconds. */
    long now();
  }

  private record Open(SessionId id, OutstandingCommands numbers) {}

  private final SessionLimits limits;
  private final Owner<C> owner;

  /** Commands that have no number yet, because there is no session, or no room in its window. */
  private final Queue<C> waiting = new ArrayDeque<>();

  /** Commands that wait for a number again. They are older than the others, but come unsorted. */
  private final Queue<C> expired =
      new PriorityQueue<>(Comparator.comparingLong(call -> call.command().ticket));

  /** Urgent commands without a number, which must not wait for those of an ended session. */
  private final Queue<C> urgent = new ArrayDeque<>();

  private final CommandChain<C> chain = new CommandChain<>();
  private final LoadShedding shedding = new LoadShedding();
  private final BlockedSenders<C> blocked = new BlockedSenders<>(chain);
  private final Consumer<C> sendHeld = this::sendHeld;

  private @Nullable Open session;
  private boolean isOpening;
  private long tickets;

  // The owner calls this object while it sends, and a long chain must not fill the stack.
  private boolean isSending;
  private boolean hasChanged;

  /** Creates the state of a client without a session. The servers apply these limits. */
  public ClientSession(SessionLimits limits, Owner<C> owner) {
    this.limits = limits;
    this.owner = owner;
  }

  /** Adds a command, and sends it as soon as it can get a number. */
  public void add(C call) {
    call.command().ticket = ++tickets;
    call.command().arrival = tickets;
    call.command().madeAt = owner.now();
    if (call.command().isUrgent) {
      urgent.add(call);
    } else if (!blocked.keeps(call)) {
      enqueue(call);
    }
    sendWaiting();
  }

  private void enqueue(C call) {
    chain.add(call);
    waiting.add(call);
  }

  /** Ends the waits of blocked commands. The owner calls this often while it has open commands. */
  public void tick() {
    blocked.onTimePassed();
    sendWaiting();
  }

  /** Sends the commands whose turn has come. Opens a session if they need one. */
  public void sendWaiting() {
    hasChanged = true;
    if (isSending) {
      return;
    }
    isSending = true;
    try {
      while (hasChanged || blocked.hasChanged()) {
        hasChanged = false;
        moveRestingCommand();
        if (blocked.hasChanged()) {
          blocked.takeFree(owner.now()).forEach(this::unblock);
        }
        chain.release(sendHeld);
        numberWaiting();
      }
    } finally {
      isSending = false;
    }
  }

  /** Lets others pass a command that lacks room. If they cannot, retries it in its place. */
  private void moveRestingCommand() {
    C oldest = chain.oldest();
    if (oldest == null || !oldest.command().isResting) {
      return;
    }
    List<C> left = blocked.block(oldest);
    for (C call : left) {
      endNumber(call);
      call.command().numbered = null;
    }
    if (!left.isEmpty()) {
      waiting.removeIf(call -> call.command().link == null);
      expired.removeIf(call -> call.command().link == null);
      hasChanged = true;
    } else if (owner.now() - oldest.command().retryAt >= 0) {
      oldest.command().isResting = false;
      sendHeld(oldest);
    }
  }

  private void unblock(C call) {
    call.command().ticket = ++tickets;
    enqueue(call);
  }

  private void sendHeld(C call) {
    if (call.isAbandoned()) {
      owner.giveUp(call);
    } else if (isTooLate(call)) {
      owner.shed(call);
    } else {
      owner.send(call);
    }
  }

  private boolean isTooLate(C call) {
    return shedding.isActive() && shedding.sheds(call, owner.now());
  }

  private void numberWaiting() {
    Queue<C> next = nextQueue();
    for (; next != null && session != null && session.numbers.mayBegin(); next = nextQueue()) {
      C call = next.element();
      if (isTooLate(call)) {
        owner.shed(next.remove());
        continue;
      }
      SessionCommand numbered = session.numbers.begin(call.command().bytes);
      next.remove();
      call.command().numbered = numbered;
      chain.onNumbered(call, numbered);
      owner.send(call);
    }
    if (session == null && !isOpening && waitingCount() > 0) {
      isOpening = true;
      owner.open();
    }
  }

  /** Returns the queue with the oldest command that may get a number, or null. */
  private @Nullable Queue<C> nextQueue() {
    Queue<C> ordered = firstOf(expired) == null ? waiting : expired;
    C first = firstOf(ordered);
    C firstUrgent = firstOf(urgent);
    if (first == null || !chain.mayNumber(first)) {
      return firstUrgent == null ? null : urgent;
    }
    return firstUrgent != null && firstUrgent.command().ticket < first.command().ticket
        ? urgent
        : ordered;
  }

  private @Nullable C firstOf(Queue<C> queue) {
    // A command that began after its deadline might have an effect, but nobody would know.
    while (!queue.isEmpty() && queue.element().isAbandoned()) {
      leave(queue.remove());
    }
    return queue.peek();
  }

  private int waitingCount() {
    return expired.size() + waiting.size() + urgent.size();
  }

  /**
   * Returns whether a command may go to this server now. If so, {@link #sendWaiting} must follow
   * the attempt. Otherwise the command waits for earlier ones, and the owner gets it again.
   */
  public boolean begin(C call, Object server) {
    call.command().isPausing = false;
    long now = owner.now();
    if (!isOldest(call) && shedding.postpones(call, now)) {
      chain.hold(call);
      return false;
    }
    boolean mayGo = chain.begin(call, server);
    if (mayGo) {
      shedding.onSent(call.command(), now);
      if (call.equals(chain.oldest())) {
        // The commands behind it may have spent their time waiting, and would all go at once.
        chain.narrow(shedding.resultsBefore(call, now));
      }
    }
    return mayGo;
  }

  /** Notes that a command has succeeded. {@link #end} must follow. */
  public void onResult(C call) {
    shedding.onResult(call.command(), owner.now());
    chain.onResult();
  }

  /** Notes that a command is applied, so that later ones need not wait for its lost result. */
  public void onApplied(C call) {
    leave(call);
    sendWaiting();
  }

  /**
   * Notes that a command needs another attempt.
   *
   * @param response answer to the last attempt, or null if there is none
   * @return whether the owner must send the command after a pause. If not, it will be asked to.
   */
  public boolean onRetry(C call, @Nullable ClientResponse response) {
    boolean isEarly = response != null && PredecessorField.isMissing(response);
    RetriedCommand command = call.command();
    shedding.onReturned(command);
    boolean lacksRoom = response != null && !isEarly && isForSize(response, command);
    if (response != null
        && !isEarly
        && response.outcome() == Outcome.OVERLOADED
        && !command.isProbe) {
      chain.onOverloaded(call);
      shedding.trustLast();
    }
    boolean isHeld = chain.onFailed(call);
    if (lacksRoom) {
      chain.unhold(call);
      command.rest(owner.now());
    }
    if (isHeld || lacksRoom) {
      sendWaiting();
      return false;
    }
    command.isPausing = !isEarly;
    if (isEarly) {
      owner.send(call); // Its predecessor has ended meanwhile.
    }
    return !isEarly;
  }

  /** Returns whether a command is refused for its own size, which concerns no other command. */
  private static boolean isForSize(ClientResponse response, RetriedCommand command) {
    // The earlier commands of this client may have taken the room.
    return command.link != null
        && command.link.distance() == 0
        && ReasonField.in(response) == FailureReason.NO_ROOM_FOR_SIZE;
  }

  /**
   * Returns whether a further command would wait for the outcome of earlier ones. An urgent command
   * then goes to a second session. Reserved numbers would not do, because one command that is
   * retried for long keeps the whole window from moving.
   */
  public boolean isBacklogged() {
    return session == null ? waitingCount() >= limits.window() : !session.numbers.mayBegin();
  }

  /** Returns whether no earlier command is open that this one must follow. */
  public boolean isOldest(C call) {
    return call.command().link == null || call.equals(chain.oldest());
  }

  /** Returns the commands that wait for a number. */
  public List<C> waiting() {
    return Stream.of(expired, waiting, urgent).flatMap(Queue::stream).toList();
  }

  /** Notes that the cluster has opened a session with this answer. */
  public void onOpened(ClientResponse response, long mark) {
    onOpened(new SessionId(response.index(), mark));
  }

  void onOpened(SessionId id) {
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
      chain.onSessionEnded();
    }
    shedding.onReturned(command);
    if (command.retries.isUnknown()) {
      owner.giveUp(call);
    } else {
      command.numbered = null;
      chain.unhold(call);
      (command.isUrgent ? urgent : expired).add(call);
      sendWaiting();
    }
  }

  /**
   * Notes that a command will never be sent again. This may make room in the window, so
   * {@link #sendWaiting} must follow.
   */
  public void end(C call) {
    endNumber(call);
    leave(call);
  }

  private void leave(C call) {
    if (call.command().link != null && owner.now() - call.deadline() >= 0) {
      shedding.onTimeout(call, owner.now());
    }
    shedding.onReturned(call.command());
    chain.remove(call);
    blocked.remove(call);
  }

  private void endNumber(C call) {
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
