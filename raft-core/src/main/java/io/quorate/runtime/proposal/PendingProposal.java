// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.CommandFailedException;
import io.quorate.LeadershipEndedException;
import io.quorate.NodeStoppedException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.UnavailableException;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Proposal;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionDecision.KeyRefused;
import io.quorate.session.SessionId;
import io.quorate.text.FailureReason;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A proposed command whose caller waits for the outcome. If this server leads, it appends the
 * command as it is. Otherwise the command gets a session and a number. Then the log may contain
 * several attempts, because another leader gets the command again if the outcome is not known, and
 * the servers apply only the first one.
 *
 * <pre>
 *   from              to          when                                               method
 *   WAITING           OFFERED     the core gets the command                          offer
 *   OFFERED           APPENDED    this leader appends it without a number            appended
 *   OFFERED           TAKEN       it is forwarded, or appended with a number         taken
 *   TAKEN             TAKEN       it is forwarded again, because no answer came      repeated
 *   OFFERED, TAKEN    WAITING     the last attempt is refused, or needs a session    refused
 *   TAKEN             WAITING     a snapshot replaces entries                        hide
 *   APPENDED, TAKEN   WAITING     an entry of a later term or the end of the         lost
 *                                 session proves that no attempt will be applied
 *   APPENDED, TAKEN   COMMITTED   a committed entry contains the command             committedIn
 *   WAITING           COMMITTED   a committed entry contains an earlier attempt      committedIn
 *   COMMITTED         WAITING     the applier rejects it: its session has ended      lost
 * </pre>
 *
 * <p>The state describes the last attempt. Earlier attempts may be in the log in every state, so
 * only {@link #mayBeApplied} tells whether a failure is definite. The future may complete in every
 * state, for example at the deadline.
 *
 * <p>An urgent command that went from {@code WAITING} to {@code COMMITTED} and back has two
 * retries. The second one makes another attempt of a command with a number, which may then be taken
 * or refused in {@code WAITING} and {@code TAKEN} too. A command without a number never gets a
 * second attempt.
 *
 * <p>Only the loop of the group changes the state. The applier gets the proposal with the entry of
 * the first attempt, or with a snapshot that may contain that entry.
 */
public final class PendingProposal<C, R> extends PendingRequest<Applied<R>> implements Proposal {
  /**
   * The place of the last attempt. An enum, so that no transition allocates on the leader's path.
   */
  enum State {
    /** No leader has to handle the command. It is new, or waits for a retry. */
    WAITING,
    /** The core of this server has the command, and answers in the same batch. */
    OFFERED,
    /** The command is in the log of this server, where only its index and term identify it. */
    APPENDED,
    /** The leader of a known term has an attempt, which its session and number identify. */
    TAKEN,
    /** A committed entry contains the command. The applier gets it, or has got it. */
    COMMITTED
  }

  private final @Nullable C decoded;
  private final boolean isOfClient;
  private final CommandAccount account;
  private final int weight;

  /** Term in which the command must enter the log, or 0 for any. */
  private final long fence;

  private @Nullable VersionNeed versionNeed;

  private EntryKind kind;

  /** The command as bytes. Its session and number come first while it has them. */
  private Bytes payload;

  /** The session of this server in which the command has its number, or null. */
  private @Nullable SessionId session;

  private State state = State.WAITING;

  /**
   * Term of the leader in {@code TAKEN}, and of the entry in {@code APPENDED} and
   * {@code COMMITTED}.
   */
  private long term;

  private String history = "";

  /** Index of the entry in {@code APPENDED} and {@code COMMITTED}. */
  private long index;

  /** Number of attempts that may be in the part of the log that this server has not seen yet. */
  private int attempts;

  /** A snapshot may have replaced an entry with this command. No transition takes that back. */
  private boolean hidden;

  /** The command keeps its place in the {@link OrderedCommandQueue}. */
  boolean keepsPlace;

  /**
   * The queue must offer the command. One that is {@code WAITING} without this is about to fail.
   */
  boolean isQueued;

  /** The command has needed a retry, so it observes the pauses of the queue. */
  boolean isRetried;

  /** The command waits behind one that an overloaded leader has refused. */
  boolean isBehindOverload;

  /** Explains why no leader has taken the command, once the loop has got it. */
  Supplier<NotLeaderException> notTaken = () -> new NotLeaderException(null);

  /** Difference to the number that a remote client's command must follow, or 0 if there is none. */
  private int distance;

  /**
   * Creates a proposal of this server.
   *
   * @param encoded the command as bytes
   * @param decoded the same command, as the codec decodes it
   * @param fence term in which this server must append the command, or 0 for any leader and term
   */
  public PendingProposal(
      Bytes encoded, C decoded, CommandAccount account, long madeAt, long deadline, long fence) {
    this(EntryKind.COMMAND, encoded, decoded, account, madeAt, deadline, fence);
  }

  private PendingProposal(
      EntryKind kind,
      Bytes encoded,
      @Nullable C decoded,
      CommandAccount account,
      long madeAt,
      long deadline,
      long fence) {
    super(madeAt, deadline);
    this.kind = kind;
    this.isOfClient = kind != EntryKind.COMMAND;
    this.fence = fence;
    this.payload = encoded;
    this.decoded = decoded;
    this.account = account;
    this.weight = (int) weight(encoded);
  }

  /**
   * Creates a proposal of a remote client, which has a session of its own.
   *
   * @param kind kind of the entry: a command with a session, or the opening of a session
   * @param payload payload of the entry
   * @param decoded the command, or null for the opening of a session
   * @return proposal whose result is encoded, because only the client decodes it
   */
  public static <C> PendingProposal<C, Bytes> ofClient(
      EntryKind kind,
      Bytes payload,
      @Nullable C decoded,
      CommandAccount account,
      long madeAt,
      long deadline) {
    return new PendingProposal<>(kind, payload, decoded, account, madeAt, deadline, 0);
  }

  /** Returns whether the proposal comes from a remote client. */
  public boolean isOfClient() {
    return isOfClient;
  }

  /** Lets the command of a remote client follow an earlier one, before the loop gets it. */
  public void follow(int distance) {
    this.distance = distance;
  }

  int distance() {
    return distance;
  }

  /** Returns whether this server or the remote client may need another attempt in this session. */
  boolean mayComeAgain() {
    return state != State.COMMITTED && (isOfClient || !isOver());
  }

  @Override
  public EntryKind kind() {
    return kind;
  }

  @Override
  public Bytes command() {
    return payload;
  }

  /** Sets what the command needs. Call this before the loop gets the proposal. */
  public void need(@Nullable VersionNeed need) {
    versionNeed = need;
  }

  /** Returns the refusal of a command that needs a later version than the core knows, or null. */
  public @Nullable RaftException earlyRefusal(RaftCore core) {
    return versionNeed == null || versionNeed.isMet(core) ? null : versionNeed.refusal();
  }

  /** Returns whether this failure is that refusal. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isEarlyRefusal(Throwable failure) {
    return versionNeed != null && versionNeed.refusal() == failure;
  }

  /** Returns whether this proposal must not enter the log any more. */
  public boolean isFencedOff(RaftCore core) {
    return fence != 0 && !core.leads(fence);
  }

  /** Returns the failure for a proposal whose leadership has ended. */
  public RuntimeException fencedOff() {
    refused();
    return mayBeApplied() ? hiddenBySnapshot() : new LeadershipEndedException(fence);
  }

  /** Returns the failure for a proposal that its leader has lost, and that no other one gets. */
  RaftException notRetried() {
    if (hidden) {
      return hiddenBySnapshot();
    }
    return attempts > 0
        ? new OutcomeUnknownException("the leader has refused it, but may have got it before")
        : notTaken.get();
  }

  public static RaftException hiddenBySnapshot() {
    return new OutcomeUnknownException("a snapshot has replaced its entry");
  }

  public C decoded() {
    return requireNonNull(decoded, "an opening of a session contains no command");
  }

  /** Gives the command its session and number. */
  void number(SessionId session, long sequence, long lowestOutstanding) {
    removeNumber();
    payload = SessionCommand.payload(session, sequence, lowestOutstanding, payload);
    kind = EntryKind.SESSION_COMMAND;
    this.session = session;
  }

  /** Removes the session and the number, if there are any. No attempt may be applied any more. */
  void removeNumber() {
    if (session != null) {
      payload = SessionCommand.commandIn(payload);
      kind = EntryKind.COMMAND;
      session = null;
    }
  }

  /** Returns whether the command has its number in this session. */
  @SuppressWarnings("ReferenceEquality") // each session of this server has only one object
  boolean isOf(@Nullable SessionId session) {
    return session != null && session == this.session;
  }

  /**
   * Returns whether the core may get an attempt now. Without a number, the servers would not
   * recognise a second attempt, and would apply both.
   */
  boolean mayBeOffered() {
    return switch (state) {
      case WAITING -> true;
      case OFFERED, TAKEN -> kind != EntryKind.COMMAND;
      case APPENDED, COMMITTED -> false;
    };
  }

  /** Notes that the core of this server gets an attempt. */
  public void offer() {
    isBehindOverload = false;
    attempts++;
    if (state == State.WAITING) {
      state = State.OFFERED;
    }
  }

  /** Notes that this server has appended the command without a number. */
  public void appended(long index, long term) {
    state = State.APPENDED;
    this.index = index;
    this.term = term;
  }

  /** Notes that the leader of this term has the last attempt, with a number. */
  void taken(long term) {
    state = State.TAKEN;
    this.term = term;
  }

  /** Notes that the same leader gets another attempt. */
  void repeated() {
    attempts++;
  }

  /** Notes that the log will not contain the last attempt. */
  void refused() {
    state = State.WAITING;
    attempts--;
  }

  /** Notes that a snapshot has replaced entries that this server has not seen. */
  void hide() {
    hidden |= attempts > 0;
    if (state == State.TAKEN) {
      state = State.WAITING;
    }
  }

  /** Notes that the rest of the log contains no attempt that counts. */
  void lost() {
    state = State.WAITING;
    attempts = 0;
  }

  /** Notes that the applier gets the command in this entry. */
  public void committedIn(LogEntry entry) {
    state = State.COMMITTED;
    index = entry.index();
    term = entry.term();
  }

  State state() {
    return state;
  }

  /** Returns the term of the leader that has to handle the command now, or 0 if there is none. */
  public long takenIn() {
    return state == State.APPENDED || state == State.TAKEN ? term : 0;
  }

  /** Returns the index of the entry, in the states {@code APPENDED} and {@code COMMITTED}. */
  public long index() {
    return index;
  }

  /** Returns whether the command may have been applied or may still be applied. */
  public boolean mayBeApplied() {
    return attempts > 0 || hidden;
  }

  /** Completes the proposal of a remote client with an encoded result, or with null. */
  @SuppressWarnings({"unchecked", "NullAway"}) // ofClient creates only proposals of encoded results
  public void answer(@Nullable Bytes result) {
    applied((R) result);
  }

  /** Fails a proposal whose entry was not applied. A remote client must not send it again. */
  public void failBecause(String reason) {
    fail(new CommandFailedException(reason, null));
  }

  /** Fails a proposal whose idempotency key was refused. Its caller may wait for room. */
  public void failBecause(KeyRefused refused) {
    if (refused == KeyRefused.NO_ROOM) {
      fail(RaftException.withReason(
          FailureReason.KEYS_FULL, new OverloadedException(refused.reason())));
    } else if (refused == KeyRefused.NO_LIMITS) {
      fail(RaftException.withReason(
          FailureReason.KEYS_OFF, new UnavailableException(refused.reason())));
    } else {
      fail(RaftException.withReason(
          FailureReason.KEY_REUSED, new CommandFailedException(refused.reason(), null)));
    }
  }

  /** Notes the history for the cursor of the result, before the applier gets this proposal. */
  public void committedIn(String name) {
    history = name;
  }

  public void applied(R result) {
    succeed(new Applied<>(result, index, term, history));
  }

  @Override
  protected RaftException timeout() {
    if (isBehindOverload) {
      return new OverloadedException("the leader is too busy for this server's earlier commands");
    }
    if (!mayBeApplied()) {
      return notTaken.get();
    }
    long millis = (deadline - madeAt) / 1_000_000;
    return new OutcomeUnknownException("it was not committed and applied within " + millis + " ms");
  }

  @Override
  public RaftException stopped(String reason) {
    return mayBeApplied()
        ? new OutcomeUnknownException("the node stopped meanwhile: " + reason)
        : new NodeStoppedException(reason);
  }

  @Override
  public RaftException removed() {
    return mayBeApplied()
        ? new OutcomeUnknownException("the cluster has removed this server")
        : super.removed();
  }

  @Override
  protected long weight() {
    return weight;
  }

  @Override
  protected void release(@Nullable Throwable failure) {
    account.budget().giveBack(weight);
    if (kind == EntryKind.OPEN_SESSION) {
      return; // This is no command.
    }
    if (failure == null) {
      account.meter().applied(madeAt);
    } else {
      account.meter().failed(failure);
    }
  }

  /**
   * Returns the number of bytes that a proposal reserves: the command, and some for the objects
   * around it.
   */
  public static long weight(Bytes command) {
    return command.size() + 128L;
  }
}
