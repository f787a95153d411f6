// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import org.jspecify.annotations.Nullable;

/** The decision about a command. It is the same on every server. */
public sealed interface SessionDecision {
  /**
   * The state machine must apply the command, now and never again. {@link SessionTable#respond} can
   * keep the response.
   */
  record Apply() implements SessionDecision {}

  /**
   * The command was applied before and is not applied again.
   *
   * @param response the response of the first time, or null if it was not kept
   * @param index the entry that has given that response, or 0 if it is not known. A table from a
   *     snapshot may name a later entry of the session.
   */
  record Duplicate(@Nullable Bytes response, long index) implements SessionDecision {}

  /**
   * An earlier command with the same idempotency key was applied, so this one is not.
   *
   * @param result the result of the first time, or null if it was not kept
   */
  record Repeat(@Nullable Bytes result) implements SessionDecision {}

  /** The command is not applied because of its idempotency key. */
  enum KeyRefused implements SessionDecision {
    /** The key belongs to another command. */
    REUSED,
    NO_ROOM,
    /** No leader has appended the {@link KeyLimits} before the command. */
    NO_LIMITS;

    /** Returns the text that clients get. Sessions store it, so it never changes. */
    public String reason() {
      return switch (this) {
        case REUSED -> "its idempotency key was used with another command";
        case NO_ROOM ->
          "the cluster keeps as many idempotency keys as it may: try again later, or raise maxKeys";
        case NO_LIMITS ->
          "the leader takes no idempotency keys: call RaftNode.Builder.keys on all servers. A leader"
              + " of preview 9 also needs all members to run";
      };
    }
  }

  /** The command is not applied. */
  record Rejected(Reason reason) implements SessionDecision {}

  /** Reason why a command is not applied. */
  enum Reason {
    /**
     * The session is not open, or no longer open. If the client had sent this command before,
     * nobody can tell whether it was applied then. It is not applied now.
     */
    UNKNOWN_SESSION,
    /** The entry does not contain a command of a session. No release writes such an entry. */
    INVALID,
    /** The client itself has declared that it will not send this number again. */
    NOT_OUTSTANDING,
    /**
     * The session has no room for another applied command, because the client has not ended enough
     * earlier ones.
     *
     * <p>The session is closed. Otherwise a repeat of this command might find room later, and would
     * be applied after the client was told that it is rejected.
     */
    SESSION_FULL
  }
}
