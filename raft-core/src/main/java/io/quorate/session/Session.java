// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.session.SessionDecision.Duplicate;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One session: the applied commands that may be in the log again, and the responses to them. */
final class Session {
  static final int OWN_BYTES = 4 * Long.BYTES + 4 * Integer.BYTES;

  /** Number of bytes that a run needs in memory. A snapshot needs less. */
  static final int BYTES_PER_RUN = 96;

  private static final int WRITTEN_BYTES_PER_RUN = 2 * Long.BYTES;

  /** Number of bytes that a response needs in memory in addition to its size. */
  private static final int BYTES_PER_RESPONSE = 112;

  /** Number of bytes that a response of 16 bytes needs in memory. */
  static final int SHORT_RESPONSE_BYTES = BYTES_PER_RESPONSE + 16;

  private static final int WRITTEN_BYTES_PER_RESPONSE = Long.BYTES + Integer.BYTES;

  private static final SessionDecision APPLY = new SessionDecision.Apply();

  private final SessionId id;
  private final SessionLimits limits;
  private long lastUsed;
  private long lowestOutstanding = 1;

  /** Numbers of the applied commands. Those below the lowest outstanding number do not matter. */
  private final RangeSet applied = new RangeSet();

  /** Responses that are kept, by the number of the command. */
  private final CachedResponses responses = new CachedResponses();

  /** Number of bytes that the kept responses need in memory. */
  private int keptBytes;

  /** Responses that had no room, or null if there were none. */
  private @Nullable OverflowResponses overflow;

  Session(SessionId id, SessionLimits limits) {
    this.id = id;
    this.limits = limits;
    lastUsed = id.index();
  }

  SessionId id() {
    return id;
  }

  SessionLimits limits() {
    return limits;
  }

  /** Returns the index of the last entry that opened or used the session. */
  long lastUsed() {
    return lastUsed;
  }

  void usedAt(long index) {
    lastUsed = index;
  }

  /** Returns the number of bytes that {@link #writeTo} writes. */
  int bytes() {
    return OWN_BYTES
        + applied.count() * WRITTEN_BYTES_PER_RUN
        + keptBytes
        - responses.count() * (BYTES_PER_RESPONSE - WRITTEN_BYTES_PER_RESPONSE);
  }

  /**
   * Decides whether the state machine applies this command. If so, the command counts as applied
   * from now on. The responses have no influence, because servers may keep different ones.
   */
  SessionDecision decide(long sequence, long lowest) {
    forgetBelow(lowest);
    if (sequence < lowestOutstanding) {
      return new SessionDecision.Rejected(SessionDecision.Reason.NOT_OUTSTANDING);
    }
    if (applied.contains(sequence)) {
      Duplicate kept = responses.get(sequence);
      kept = kept == null && overflow != null ? overflow.get(sequence) : kept;
      return kept == null ? new Duplicate(null, 0) : kept;
    }
    if (applied.count() >= limits.maxRuns() && applied.isApart(sequence)) {
      return new SessionDecision.Rejected(SessionDecision.Reason.SESSION_FULL);
    }
    applied.add(sequence);
    return APPLY;
  }

  /** Takes back the decision to apply a command, which has no response. */
  void undo(long sequence) {
    applied.remove(sequence);
  }

  private void forgetBelow(long lowest) {
    // A repeated command contains the lowest outstanding number of its first attempt, which may be
    // long ago.
    if (lowest > lowestOutstanding) {
      lowestOutstanding = lowest;
      applied.removeBefore(lowest);
      while (responses.count() > 0 && responses.numberAt(0) < lowest) {
        keptBytes -= BYTES_PER_RESPONSE + responses.removeFirst().size();
      }
      if (overflow != null) {
        overflow.removeBefore(lowest);
      }
    }
  }

  /** Returns whether this command counts as applied and has no response. */
  boolean lacksResponse(long sequence) {
    return applied.contains(sequence) && responses.get(sequence) == null;
  }

  /** Keeps the response to a command that has none. Returns false if there is no room for it. */
  boolean respond(long sequence, Bytes response, long index) {
    // The other half is for the numbers of applied commands.
    int bytes = BYTES_PER_RESPONSE + response.size();
    if (bytes <= limits.sessionBytes() / 2 - keptBytes) {
      responses.add(sequence, response, index);
      keptBytes += bytes;
      return true;
    }
    return false;
  }

  /** Keeps a response for which this session has no room. */
  void keepAside(long sequence, Bytes response, long index, Supplier<OverflowResponses> places) {
    if (overflow == null) {
      overflow = places.get();
    }
    overflow.put(sequence, response, index);
  }

  void writeTo(ByteBuffer target) {
    target.putLong(id.index()).putLong(id.mark()).putLong(lastUsed).putLong(lowestOutstanding);
    limits.writeTo(target);
    target.putInt(applied.count()).putInt(responses.count());
    applied.forEach(
        (first, last) -> target.putLong(Math.max(first, lowestOutstanding)).putLong(last));
    for (int i = 0; i < responses.count(); i++) {
      Bytes response = responses.responseAt(i);
      target.putLong(responses.numberAt(i)).putInt(response.size());
      response.writeTo(target);
    }
  }

  /** Returns the session that {@link #writeTo} wrote. Refuses any other bytes. */
  static Session readFrom(ByteBuffer source) {
    SessionId id = new SessionId(source.getLong(), source.getLong());
    long lastUsed = source.getLong();
    long lowest = source.getLong();
    check(
        lastUsed >= id.index() && lowest >= 1,
        "session " + id + ", last used at index " + lastUsed + ", lowest outstanding number "
            + lowest);
    Session session = new Session(id, SessionLimits.readFrom(source));
    session.lastUsed = lastUsed;
    session.lowestOutstanding = lowest;
    int runs = source.getInt();
    int count = source.getInt();
    check(
        runs >= 0 && runs <= session.limits.maxRuns() && count >= 0,
        "a session with " + runs + " runs and " + count + " responses");
    session.readRuns(runs, source);
    long previous = 0;
    for (int i = 0; i < count; i++) {
      previous = session.readResponse(previous, source);
    }
    return session;
  }

  private void readRuns(int count, ByteBuffer source) {
    long previous = lowestOutstanding - 2;
    for (int i = 0; i < count; i++) {
      long first = source.getLong();
      long last = source.getLong();
      check(
          first > previous + 1 && last >= first,
          "the commands " + first + ".." + last + " after command " + previous);
      applied.addRun(first, last);
      previous = last;
    }
  }

  private long readResponse(long previous, ByteBuffer source) {
    long sequence = source.getLong();
    int size = source.getInt();
    check(
        sequence > previous && applied.contains(sequence),
        "a response to command " + sequence + " after command " + previous);
    check(
        size >= 0 && size <= source.remaining(),
        "a response of " + size + " bytes, with " + source.remaining() + " bytes left");
    byte[] response = new byte[size];
    source.get(response);
    // A snapshot has no indexes, but the only command in flight has used the session last.
    boolean isAlone =
        sequence == lowestOutstanding && applied.count() == 1 && !applied.contains(sequence + 1);
    check(
        respond(sequence, Bytes.wrap(response), isAlone ? lastUsed : 0),
        "responses that exceed " + limits.sessionBytes() / 2 + " bytes");
    return sequence;
  }

  private static void check(boolean isValid, String what) {
    if (!isValid) {
      throw new IllegalArgumentException("invalid sessions: " + what);
    }
  }
}
