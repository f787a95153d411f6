// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;

/**
 * A command with its session and its number. By these, the servers recognise a repeated command. A
 * client that got no answer sends all of it again, to whichever server leads.
 *
 * <p>Immutable and safe for use by any thread.
 *
 * @param session the session of the client
 * @param sequence number of the command, at least 1. No other command of the session ever gets it.
 *     Numbers may be left out and may arrive in any order.
 * @param lowestOutstanding lowest number that the client may still send again, at least 1 and at
 *     most {@code sequence}. The responses to all lower numbers are forgotten.
 * @param command the command for the state machine
 */
public record SessionCommand(
    SessionId session, long sequence, long lowestOutstanding, Bytes command) {
  /** Size of the payload without the command. */
  public static final int HEADER_BYTES = 4 * Long.BYTES;

  public SessionCommand {
    if (lowestOutstanding < 1 || sequence < lowestOutstanding) {
      throw new IllegalArgumentException("command " + sequence + " of session " + session
          + " is invalid with the lowest outstanding number " + lowestOutstanding);
    }
  }

  /** Returns the payload of the entry for this command. */
  public Bytes toBytes() {
    return payload(session, sequence, lowestOutstanding, command);
  }

  /** Returns the payload of the entry for a command. See {@link SessionCommand} for the parts. */
  public static Bytes payload(
      SessionId session, long sequence, long lowestOutstanding, Bytes command) {
    return Bytes.join(session.index(), session.mark(), sequence, lowestOutstanding, command);
  }

  /** Returns whether a payload contains a command of some session. */
  public static boolean isValid(Bytes payload) {
    return payload.size() >= HEADER_BYTES
        && payload.getLong(0) >= 1
        && lowestOutstandingOf(payload) >= 1
        && sequenceOf(payload) >= lowestOutstandingOf(payload);
  }

  /** Returns whether this payload contains a command of this session. */
  public static boolean isOf(SessionId session, Bytes payload) {
    return payload.size() >= HEADER_BYTES
        && payload.getLong(0) == session.index()
        && payload.getLong(Long.BYTES) == session.mark();
  }

  /** Returns the session in a valid payload. */
  public static SessionId sessionOf(Bytes payload) {
    return new SessionId(payload.getLong(0), payload.getLong(Long.BYTES));
  }

  /** Returns the number of the command in a valid payload. */
  public static long sequenceOf(Bytes payload) {
    return payload.getLong(2 * Long.BYTES);
  }

  static long lowestOutstandingOf(Bytes payload) {
    return payload.getLong(3 * Long.BYTES);
  }

  /** Returns the command for the state machine in a valid payload. */
  public static Bytes commandIn(Bytes payload) {
    return payload.from(HEADER_BYTES);
  }

  /**
   * Returns the command that {@link #toBytes} wrote.
   *
   * @throws IllegalArgumentException if these bytes contain no command of a session
   */
  public static SessionCommand fromBytes(Bytes bytes) {
    if (bytes.size() < HEADER_BYTES) {
      throw new IllegalArgumentException(
          "a command of a session is incomplete: it has only " + bytes.size() + " bytes");
    }
    return new SessionCommand(
        sessionOf(bytes), sequenceOf(bytes), lowestOutstandingOf(bytes), commandIn(bytes));
  }

  @Override
  public String toString() {
    return "command " + sequence + " of session " + session;
  }
}
