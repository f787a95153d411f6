// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.regex.Pattern;

/**
 * The answer to an {@link AdminRequest}.
 *
 * @param request number of the request
 */
public record AdminResponse(
    LogId log, NodeId from, NodeId to, long term, long request, Outcome outcome)
    implements ForwardingMessage {
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");
  private static final int MAX_TEXT = 2_000;

  /** Outcome of a request, or its progress. */
  public sealed interface Outcome {
    /** Returns the outcome as bytes. */
    default Bytes toBytes() {
      return AdminFormat.write(this);
    }

    /**
     * Returns the outcome in these bytes.
     *
     * @throws IllegalArgumentException if the bytes are not an outcome
     */
    static Outcome fromBytes(Bytes bytes) {
      return AdminFormat.readOutcome(bytes);
    }
  }

  /**
   * The leader is carrying out the request.
   *
   * @param progress sentence about the last step, or empty
   */
  public record UnderWay(String progress) implements Outcome {
    public UnderWay {
      progress = printable(progress);
    }
  }

  /** A membership change is committed. */
  public record Changed(ClusterConfiguration configuration) implements Outcome {}

  /** The leader has refused the request or given it up. */
  public record Declined(String reason) implements Outcome {
    public Declined {
      reason = printable(reason);
    }
  }

  /** Returns a text that is safe in a log and not too long. */
  static String printable(String text) {
    String part = text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT);
    return UNPRINTABLE.matcher(part).replaceAll("?");
  }

  @Override
  public String toString() {
    return from + "→" + to + " AdminResponse t" + term + " " + outcome;
  }
}
