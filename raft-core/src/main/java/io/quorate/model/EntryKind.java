// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

/**
 * The kind of a log entry.
 *
 * <p>A server that does not know a kind must stop before it applies the entry. If it skipped the
 * entry, its state would differ from that of the other servers.
 */
public enum EntryKind {
  /** A command for the state machine. */
  COMMAND(1),
  /** No content. A new leader appends this entry to commit the entries before it (§3.6.2, §6.4). */
  NO_OP(2),
  /** A {@link ClusterConfiguration}. It takes effect as soon as it is in the log (§4.1). */
  CONFIGURATION(3),
  /** The beginning of a client session. The index of the entry is the id of the session (§6.3). */
  OPEN_SESSION(4),
  /** A command that is applied only once, even if it is in the log several times (§6.3). */
  SESSION_COMMAND(5),
  /** The decision of the cluster about a command that failed on at least one server. */
  OUTCOME(6),
  /** An entry of a later kind, which the first four bytes of the payload name. */
  EXTENSION(7);

  private final int code;

  EntryKind(int code) {
    this.code = code;
  }

  /** Returns the number of this kind on disk and in messages. It never changes. */
  public int code() {
    return code;
  }

  /** Returns whether the state machine gets entries of this kind. */
  public boolean isCommand() {
    return this == COMMAND || this == SESSION_COMMAND;
  }

  /** Returns whether {@link LogEntry#isControl} holds for all entries of this kind. */
  public boolean isControl() {
    return this == CONFIGURATION || this == OUTCOME;
  }

  /**
   * Returns the kind with this code.
   *
   * @throws IllegalArgumentException if no kind has this code, because a newer version has written
   *     the entry
   */
  public static EntryKind ofCode(int code) {
    return switch (code) {
      case 1 -> COMMAND;
      case 2 -> NO_OP;
      case 3 -> CONFIGURATION;
      case 4 -> OPEN_SESSION;
      case 5 -> SESSION_COMMAND;
      case 6 -> OUTCOME;
      case 7 -> EXTENSION;
      default -> throw UnknownFormatException.ofNewer("entry kind " + code);
    };
  }
}
