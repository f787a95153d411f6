// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.UnknownFormatException;
import io.quorate.model.internal.CommandOutcome;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All open sessions and idempotency keys, the rules of the log, the terms of the last entries, and
 * the commands that were not applied. This is the part of the replicated state that tells which
 * commands were applied already (dissertation §6.3).
 *
 * <p>The table applies the same entries as the state machine, and goes into the same snapshots.
 * Otherwise a server could have the effect of a command, but not know that it was applied, and
 * apply it again. The decisions depend on the log alone, so they are the same on all servers. The
 * responses have no influence on them.
 *
 * <h2>How sessions end</h2>
 *
 * Entries of the log end sessions, never a clock. Clocks differ, and after a change of leaders a
 * time limit would end sessions that could not be renewed in the meantime. If a new session exceeds
 * the limit, the session whose last use in the log is the oldest ends. A session whose client never
 * learned of it ends in this way too.
 *
 * <p>A session that has ended never returns, because no later session gets its id. If the log still
 * contains a command of it, that command is rejected and not applied a second time.
 *
 * <p>Used by one thread at a time.
 */
public final class SessionTable {
  private static final byte FORMAT = 3;

  /** The same format with a {@link KeyTable} at its end, once an entry has set its limits. */
  private static final byte FORMAT_WITH_KEYS = 4;

  /** The first format, then the {@link LogRules}, the refusals, and perhaps a key table. */
  private static final byte FORMAT_WITH_RULES = 5;

  /** The same with a {@link TimerPause} after the refusals, only while timers fail. */
  private static final byte FORMAT_WITH_PAUSE = 6;

  private static final SessionDecision APPLY = new SessionDecision.Apply();

  /**
   * Open sessions. The least recently used one is the first. Even {@code get} changes this order,
   * which decides on all servers which session ends next, so a query must not call it.
   */
  private final Map<SessionId, Session> sessions = new LinkedHashMap<>(16, 0.75f, true);

  /** The most recently used session, or null if it is not known. */
  private @Nullable Session latest;

  private TermStarts terms = TermStarts.NONE;
  private SkippedCommands skipped = SkippedCommands.NONE;
  private RefusedCommands refused = RefusedCommands.NONE;
  private LogRules rules = LogRules.PREVIEW_9;
  private long lastIndex;

  /** Null unless the last timer has failed. */
  private @Nullable TimerPause pause;

  /** Null until an entry has set the limits of the keys. */
  private @Nullable KeyTable keys;

  /** Index of the entry that used the session of the last command before that command. */
  private long usedBefore;

  /** Source of room for responses that do not fit into their sessions, or null. */
  private @Nullable Supplier<OverflowResponses> spare;

  /** Creates a table without sessions, for the state before the first entry of a log. */
  public SessionTable() {}

  /** Keeps the responses that do not fit into their sessions in places from this source. */
  public void keepSpareResponsesIn(Supplier<OverflowResponses> places) {
    spare = places;
  }

  /** Keeps such responses where the table did that this one replaces. */
  public void succeed(SessionTable replaced) {
    spare = replaced.spare;
  }

  /**
   * Applies the entry that opens a session. Another session ends if there are too many now. Opens
   * nothing if the entry is invalid.
   *
   * @throws IllegalArgumentException if the entry does not open a session, or is not after the last
   *     one
   */
  public void open(LogEntry entry) {
    long index = advance(entry, EntryKind.OPEN_SESSION);
    SessionOpening opening;
    try {
      opening = SessionOpening.fromBytes(entry.payload());
    } catch (IllegalArgumentException _) {
      return; // No release writes such an entry. All servers must skip it.
    }
    SessionLimits limits = opening.limits();
    SessionId id = new SessionId(index, opening.mark());
    sessions.put(id, new Session(id, limits));
    latest = null;
    List<SessionId> sameKind = sessions.values().stream()
        .filter(session -> session.limits().ofServer() == limits.ofServer())
        .map(Session::id)
        .toList();
    int surplus = Math.max(0, sameKind.size() - limits.sessions());
    sameKind.subList(0, surplus).forEach(sessions::remove);
  }

  /**
   * Applies an extension entry. Returns false, and does nothing, if its kind is unknown.
   *
   * @throws IllegalArgumentException if the entry has another kind, or is not after the last one
   */
  public boolean extend(LogEntry entry) {
    if (LogRules.isPart(entry) || CommandOutcome.isIn(entry)) {
      pass(entry);
      return true;
    }
    KeyLimits limits = KeyLimits.in(entry.payload());
    if (limits == null) {
      return false;
    }
    advance(entry, EntryKind.EXTENSION);
    if (keys == null) {
      keys = new KeyTable(limits);
    }
    keys.setLimits(limits);
    return true;
  }

  /**
   * Applies an entry that is no command. Returns false, and does nothing, if it is an extension of
   * an unknown kind.
   */
  public boolean applyOther(LogEntry entry) {
    if (entry.kind() == EntryKind.EXTENSION) {
      return extend(entry);
    } else if (entry.kind() == EntryKind.OPEN_SESSION) {
      open(entry);
    } else {
      pass(entry);
    }
    return true;
  }

  /** Returns the rules for the entries that follow. */
  public LogRules rules() {
    return rules;
  }

  /**
   * Prepares the table of a backup for a new cluster, which begins with the current rules. It drops
   * the refusals, because they would need a bit for each index that the restore leaves out.
   */
  public void beginNewCluster(Bytes secret) {
    rules = rules.isCurrent() ? rules : LogRules.current(secret);
    refused = RefusedCommands.NONE;
    pause = null;
  }

  /**
   * Returns how many calls of timers may precede the next entry.
   *
   * @param outcome the outcome of that entry, or null
   */
  public int timerCallsBefore(LogEntry next, @Nullable CommandOutcome outcome) {
    if (pause != null && next.time() < pause.until()) {
      return 0;
    }
    return outcome == null ? CommandOutcome.ALL_CALLS : outcome.timerCalls();
  }

  /** Begins a pause if a timer before the next entry counts as failed, by this outcome or null. */
  public void afterTimers(LogEntry next, @Nullable CommandOutcome outcome) {
    if (outcome != null && outcome.timer() != null) {
      pause = TimerPause.after(pause, next.time(), outcome.timer().reason());
    }
  }

  /** Returns the pause of the timers, or null unless the last one has failed. */
  public @Nullable TimerPause timerPause() {
    return pause;
  }

  /** Returns the limits of the idempotency keys, or null if no entry has set them. */
  public @Nullable KeyLimits keyLimits() {
    return keys == null ? null : keys.limits();
  }

  /** Returns the room for further idempotency keys, or null if there is plenty. */
  public @Nullable KeyTableCapacity keyCapacity() {
    return keys == null ? null : keys.capacity();
  }

  /** Keeps the result of the last command, which has a key, if there is room for it. */
  public void keepResult(LogEntry applied, Bytes result) {
    requireNonNull(keys).keep(applied, result);
  }

  /**
   * Applies the entry of a command to this table, and decides whether the state machine applies the
   * command. If so, the command counts as applied from now on.
   *
   * @throws IllegalArgumentException if the entry has another kind, or is not after the last one
   */
  public SessionDecision decide(LogEntry entry) {
    SessionDecision decision = verdictOn(entry);
    if (decision instanceof SessionDecision.Apply && KeyedCommand.isIn(entry)) {
      decision = keys == null ? SessionDecision.KeyRefused.NO_LIMITS : keys.decide(entry);
    }
    if (!(decision instanceof SessionDecision.Apply)) {
      skipped = skipped.with(entry.index());
    }
    return decision;
  }

  private SessionDecision verdictOn(LogEntry entry) {
    if (entry.kind() == EntryKind.COMMAND) {
      pass(entry);
      return APPLY;
    }
    long index = advance(entry, EntryKind.SESSION_COMMAND);
    Bytes payload = entry.payload();
    if (!SessionCommand.isValid(payload)) {
      return new SessionDecision.Rejected(SessionDecision.Reason.INVALID);
    }
    Session session = use(payload);
    if (session == null) {
      return new SessionDecision.Rejected(SessionDecision.Reason.UNKNOWN_SESSION);
    }
    usedBefore = session.lastUsed();
    session.usedAt(index);
    SessionDecision decision = session.decide(
        SessionCommand.sequenceOf(payload), SessionCommand.lowestOutstandingOf(payload));
    if (decision instanceof SessionDecision.Rejected rejected
        && rejected.reason() == SessionDecision.Reason.SESSION_FULL) {
      sessions.remove(session.id());
      latest = null;
    }
    return decision;
  }

  /**
   * Returns the session that an entry uses, and makes it the most recently used one. Returns null
   * if the session is not open.
   */
  private @Nullable Session use(Bytes payload) {
    Session session = latest;
    if (session == null || !SessionCommand.isOf(session.id(), payload)) {
      session = sessions.get(SessionCommand.sessionOf(payload));
      if (session == null) {
        return null;
      }
      latest = session;
    }
    return session;
  }

  /**
   * Keeps the response to the last command, if there is room for it.
   *
   * @param applied entry that the last call of {@link #decide} has received
   * @throws IllegalArgumentException if the command is not waiting for its response
   */
  public void respond(LogEntry applied, Bytes response) {
    long sequence = SessionCommand.sequenceOf(applied.payload());
    Session session = use(applied.payload());
    if (applied.index() != lastIndex || session == null || !session.lacksResponse(sequence)) {
      throw new IllegalArgumentException(applied + " is not waiting for a response");
    }
    if (!session.respond(sequence, response, lastIndex)
        && spare != null
        && !session.limits().ofServer()) {
      session.keepAside(sequence, response, lastIndex, spare);
    }
  }

  /**
   * Notes that the last command counts as failed, although its session allowed it.
   *
   * @param command the last entry, of either kind of commands
   */
  public void onFailed(LogEntry command) {
    if (command.index() != lastIndex || skipped.contains(lastIndex)) {
      throw new IllegalArgumentException(command + " was not about to be applied");
    }
    skipped = skipped.with(lastIndex);
    if (keys != null && KeyedCommand.isIn(command)) {
      keys.free(command);
    }
  }

  /** Returns the commands up to the last entry that the state machine has not applied. */
  public SkippedCommands skipped() {
    return skipped;
  }

  /** Notes that the state machine has refused the last command, under the current rules. */
  public void onRefused() {
    refused = refused.with(lastIndex);
  }

  /** Returns the commands up to the last entry that the state machine has refused. */
  public RefusedCommands refused() {
    return refused;
  }

  /**
   * Forgets skipped and refused commands up to this index, because the log does not contain them.
   */
  public void forgetSkipped(long through) {
    skipped = skipped.after(through);
    refused = refused.after(through);
  }

  /**
   * Returns the first command in this range that this server has applied, but that the state of
   * another table lacks. Returns 0 if the tables know of none.
   */
  public long firstSkippedOnlyBy(SessionTable other, long after, long through) {
    return other.skipped.firstMissingIn(skipped, after, Math.min(through, lastIndex));
  }

  /**
   * Moves on to an entry that belongs to no session.
   *
   * @throws IllegalArgumentException if the entry is not after the last one
   */
  public void pass(LogEntry entry) {
    advance(entry, entry.kind());
  }

  /**
   * Returns the term of an earlier entry, or 0 if it is too old. A leader recognises its own
   * entries by their terms, even after a snapshot has replaced them.
   */
  public long termAt(long index) {
    return terms.termAt(index);
  }

  /**
   * Returns whether the last command belongs to a remote client. The answer is valid only if the
   * last call of {@link #decide} has allowed a command of a session.
   */
  public boolean isOfClient() {
    return latest != null && !latest.limits().ofServer();
  }

  /** Returns whether a session is open. */
  public boolean isOpen(SessionId session) {
    return sessions.containsKey(session);
  }

  /** Returns the number of open sessions. */
  public int size() {
    return sessions.size();
  }

  /** Moves on to this entry and returns its index. */
  private long advance(LogEntry entry, EntryKind kind) {
    if (entry.kind() != kind || entry.index() <= lastIndex) {
      throw new IllegalArgumentException(
          "expected an entry of kind " + kind + " after index " + lastIndex + ", but got " + entry);
    }
    lastIndex = entry.index();
    terms = terms.pass(entry.index(), entry.term());
    rules = rules.after(entry);
    if (pause != null && entry.time() >= pause.until()) {
      pause = null; // The timers have run before this entry, and none has failed.
    }
    if (keys != null) {
      keys.expire(entry.time());
    }
    return entry.index();
  }

  /**
   * Captures the table for a snapshot that ends before the last entry. That entry is a command
   * which the table has allowed, and whose outcome is open. A server that continues from there with
   * the same entry arrives at this table.
   */
  public SessionTableSnapshot captureBefore(LogEntry command) {
    if (command.index() != lastIndex || skipped.contains(lastIndex)) {
      throw new IllegalArgumentException(command + " was not about to be applied");
    }
    SessionTable before = fromBytes(Bytes.wrap(sessionsToBytes(FORMAT)));
    if (command.kind() == EntryKind.SESSION_COMMAND) {
      before.undo(command, usedBefore);
    }
    before.rules = rules;
    before.refused = refused;
    before.keys = keys;
    byte[] head = before.sessionsToBytes(format());
    return keys != null && KeyedCommand.isIn(command)
        ? keys.captureBefore(head, command)
        : capture(head);
  }

  private void undo(LogEntry command, long lastUsed) {
    Session session = requireNonNull(use(command.payload()));
    session.undo(SessionCommand.sequenceOf(command.payload()));
    session.usedAt(lastUsed);
    List<Session> byUse = sessions.values().stream()
        .sorted(Comparator.comparingLong(Session::lastUsed))
        .toList();
    sessions.clear();
    byUse.forEach(each -> sessions.put(each.id(), each));
  }

  /** Captures the table for a snapshot. The last command must have its outcome. */
  public SessionTableSnapshot capture() {
    return capture(sessionsToBytes(format()));
  }

  private SessionTableSnapshot capture(byte[] head) {
    return keys == null ? new SessionTableSnapshot(head, new Object[0], 0) : keys.capture(head);
  }

  /** Returns the table as bytes. Equal tables give equal bytes. */
  public Bytes toBytes() {
    return capture().toBytes();
  }

  private byte format() {
    if (pause != null) {
      return FORMAT_WITH_PAUSE;
    } else if (!rules.isOfPreview9()) {
      return FORMAT_WITH_RULES;
    }
    return keys == null ? FORMAT : FORMAT_WITH_KEYS;
  }

  private byte[] sessionsToBytes(byte format) {
    long size = 1L + Integer.BYTES + terms.bytes() + skipped.bytes();
    for (Session session : sessions.values()) {
      size += session.bytes();
    }
    TimerPause stored = format == FORMAT_WITH_PAUSE ? pause : null;
    size += format >= FORMAT_WITH_RULES ? rules.bytes() + refused.bytes() + 1 : 0;
    size += stored == null ? 0 : stored.bytes();
    ByteBuffer buffer = ByteBuffer.allocate(Math.toIntExact(size));
    terms.writeTo(buffer.put(format));
    skipped.writeTo(buffer);
    buffer.putInt(sessions.size());
    sessions.values().forEach(session -> session.writeTo(buffer));
    if (format >= FORMAT_WITH_RULES) {
      rules.writeTo(buffer);
      refused.writeTo(buffer);
      if (stored != null) {
        stored.writeTo(buffer);
      }
      buffer.put((byte) (keys == null ? 0 : 1));
    }
    return buffer.array();
  }

  /**
   * Returns the table that {@link #toBytes} wrote.
   *
   * @throws IllegalArgumentException if these bytes contain no table, or have an unknown format
   */
  public static SessionTable fromBytes(Bytes bytes) {
    ByteBuffer buffer = bytes.asByteBuffer();
    SessionTable table = new SessionTable();
    try {
      byte format = buffer.get();
      if (format < FORMAT || format > FORMAT_WITH_PAUSE) {
        throw UnknownFormatException.of(
            "the session table", Byte.toUnsignedInt(format), FORMAT_WITH_PAUSE);
      }
      table.read(buffer);
      boolean hasKeys = format == FORMAT_WITH_KEYS;
      if (format >= FORMAT_WITH_RULES) {
        table.rules = LogRules.readFrom(buffer);
        table.refused = RefusedCommands.readFrom(buffer);
        table.pause = format == FORMAT_WITH_PAUSE ? TimerPause.readFrom(buffer) : null;
        hasKeys = buffer.get() != 0;
      }
      table.keys = hasKeys ? KeyTable.readFrom(buffer) : null;
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the sessions are incomplete", e);
    }
    if (buffer.hasRemaining()) {
      throw new IllegalArgumentException(
          "there are " + buffer.remaining() + " bytes after the sessions");
    }
    return table;
  }

  private void read(ByteBuffer buffer) {
    terms = TermStarts.readFrom(buffer);
    skipped = SkippedCommands.readFrom(buffer);
    int count = buffer.getInt();
    if (count < 0) {
      throw new IllegalArgumentException("invalid number of sessions: " + count);
    }
    for (int i = 0; i < count; i++) {
      Session session = Session.readFrom(buffer);
      // Each entry uses one session, so two sessions cannot have been last used by the same entry.
      if (session.lastUsed() <= lastIndex || sessions.put(session.id(), session) != null) {
        throw new IllegalArgumentException("session " + session.id()
            + ", last used at index " + session.lastUsed()
            + ", follows a session last used at index " + lastIndex);
      }
      lastIndex = session.lastUsed();
    }
  }
}
