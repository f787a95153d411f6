// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import java.nio.ByteBuffer;

/**
 * Limits for the size of sessions, in memory and in every snapshot.
 *
 * <p>The entry that opens a session contains the limits. They are no setting of a server, because
 * every server decides for itself which session must end, and all servers must choose the same one.
 *
 * <p>Immutable and safe for use by any thread.
 *
 * @param ofServer whether a server of the cluster uses the session for its own commands. Sessions
 *     of servers and of remote clients have separate limits, so that many clients cannot end the
 *     sessions of the servers.
 * @param sessions maximum number of open sessions of this kind, including the new one; at least 1
 * @param sessionBytes maximum size of the new session, at least {@link #MIN_SESSION_BYTES}. One
 *     half of it is for responses. A response that finds no room is not kept. The other half is for
 *     the numbers of the applied commands.
 */
public record SessionLimits(boolean ofServer, int sessions, int sessionBytes) {
  /** Minimum size of a session: enough for a few commands with short responses. */
  public static final int MIN_SESSION_BYTES = 512;

  /** Maximum size of all sessions of one kind. */
  public static final int MAX_TOTAL_BYTES = 1 << 28;

  /** The limits for remote clients: 1024 sessions of 64 KiB. */
  public static final SessionLimits CLIENTS = new SessionLimits(false, 1024, 64 << 10);

  /**
   * The limits for servers: 256 sessions of 64 KiB. A server opens a session after each start, if
   * it sends commands to another leader.
   */
  public static final SessionLimits SERVERS = new SessionLimits(true, 256, 64 << 10);

  /** Number of bytes that {@link #writeTo} writes. */
  static final int BYTES = 2 * Integer.BYTES;

  public SessionLimits {
    if (sessions < 1 || sessionBytes < MIN_SESSION_BYTES) {
      throw new IllegalArgumentException(sessions + " sessions of " + sessionBytes
          + " bytes: the minimum is 1 session of " + MIN_SESSION_BYTES + " bytes");
    }
    if ((long) sessions * sessionBytes > MAX_TOTAL_BYTES) {
      throw new IllegalArgumentException(sessions + " sessions of " + sessionBytes
          + " bytes: the maximum is " + MAX_TOTAL_BYTES + " bytes for all sessions together");
    }
  }

  /** Returns how many runs of consecutive numbers a session can remember. */
  int maxRuns() {
    return (sessionBytes - sessionBytes / 2 - Session.OWN_BYTES) / Session.BYTES_PER_RUN;
  }

  /**
   * Returns how many commands there may be from the lowest outstanding one to the newest one. The
   * session has room for so many, in whatever order they are applied. The session of a client also
   * has room for their responses, if these are short.
   */
  public int window() {
    // The worst order has a gap after each applied command.
    int numbers = 2 * maxRuns();
    return ofServer ? numbers : Math.min(numbers, sessionBytes / 2 / Session.SHORT_RESPONSE_BYTES);
  }

  /** Writes the limits. A negative number of sessions stands for those of servers. */
  void writeTo(ByteBuffer target) {
    target.putInt(ofServer ? -sessions : sessions).putInt(sessionBytes);
  }

  /** Returns the limits that {@link #writeTo} wrote. Refuses any other bytes. */
  static SessionLimits readFrom(ByteBuffer source) {
    int sessions = source.getInt();
    return new SessionLimits(sessions < 0, Math.abs(sessions), source.getInt());
  }
}
