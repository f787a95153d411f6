// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.regex.Pattern;

/**
 * The phrases that preview 9 sends or looks for, that sessions store, and that transports of users
 * send. None may change, which {@code LegacyPhrasesTest} guards. Where a response has a reason,
 * code decides by that.
 */
public final class LegacyPhrases {
  /** The end of the refusal of a key that has no room. Sessions store it. */
  public static final String KEYS_FULL =
      "the cluster keeps as many idempotency keys as it may: try again later, or raise maxKeys";

  /** The end of the refusal of a key that belongs to another command. Sessions store it. */
  public static final String KEY_REUSED = "its idempotency key was used with another command";

  /** The end of a refusal by an overloaded server. */
  public static final String TRY_LATER = ": try again later";

  /** The beginning of the failure of a command in the log, which clients do not repeat. */
  public static final String NOT_APPLIED = "the state machine could not apply the command: ";

  /** What precedes "query" or "watch" in the refusal of a name that a node does not serve. */
  public static final String UNKNOWN_NAME = "the servers have no ";

  /** What precedes a kind, such as "question", that only later releases of the structures know. */
  public static final String UNKNOWN_KIND = "raft-structures does not know the ";

  /** The beginning of the failure of a request whose response exceeds a frame. */
  public static final String RESPONSE_TOO_LARGE = "a response of ";

  /** A part of a transport's reason for an address at which no server runs. */
  public static final String PORT_CLOSED = "refuses connections";

  /** What follows a server's id in a transport's reason if only the link to it is broken. */
  public static final String RUNS = " runs";

  /** A part of the reason for a port that accepts connections, and then stays silent. */
  public static final String NO_HANDSHAKE = "no handshake in time";

  /**
   * A part of the reason for a connection on which one end has rejected the other's certificate.
   */
  public static final String CERTIFICATE = "the certificate";

  /** What follows a server that has another cluster's name or identity. */
  public static final String OTHER_CLUSTER = " belongs to another cluster";

  /** What follows a server that names no identity, although the client expects one. */
  public static final String NO_IDENTITY = " names no identity";

  /** What follows a server with an identity, although the client expects none yet. */
  public static final String EARLY_IDENTITY = " names the identity ";

  /** What precedes the explanation in the reason for a handshake that one end has refused. */
  public static final String HANDSHAKE_REFUSED = "refused: ";

  /** The end of the finding about a silent server if it quotes a transport's reason. */
  public static final String AFTER_LINK_REASON = ").";

  /** The advice about a server that is down. */
  public static final String START_SERVER = "Start it, or check its network.";

  /** The advice about a silent server that may run. */
  public static final String CHECK_SERVER = "Check its process, its disk and its network.";

  /** The beginning of the advice about a failed command that waits for other servers. */
  public static final String START_OTHERS = "Start the missing servers.";

  private static final Pattern REFUSAL = Pattern.compile("(?<![Cc]onnection )" + HANDSHAKE_REFUSED);

  /** The beginning of the message about a result that the codec of a server has refused. */
  public static final String RESULT_REFUSED =
      "the command was applied, but the codec has refused its result: ";

  private LegacyPhrases() {}

  /** Returns whether a connection has failed in its handshake, and not at a closed port. */
  public static boolean refusesHandshake(String reason) {
    return REFUSAL.matcher(reason).find();
  }

  /** Returns whether the words of the other end, or those of the JDK, blame a certificate. */
  public static boolean blamesCertificate(String reason) {
    return reason.contains(" certificate ") || reason.endsWith(" certificate");
  }

  /** Returns the refusal of a key that has room after this time. */
  public static String keysFullFor(long millis) {
    return "a key ends in " + millis + " ms, but now " + KEYS_FULL;
  }
}
