// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The answer to an {@link AppendEntries}.
 *
 * @param session session in the request, or 0 if that has an earlier term
 * @param round round in the request
 * @param result acceptance with an index, or refusal with a hint
 * @param diskId id of the sender's disk, 0 if it has none
 * @param report state of the sender besides its log
 */
public record AppendEntriesResponse(
    LogId log,
    NodeId from,
    NodeId to,
    long term,
    long session,
    long round,
    Result result,
    long diskId,
    FollowerReport report)
    implements CoreMessage {

  /** The result of an {@link AppendEntries}. */
  public sealed interface Result permits Accepted, Refused {}

  /**
   * The sender's log matches the leader's log up to an index, and is on disk up to there.
   *
   * @param matchIndex index of the last entry that the request has verified. The sender's log can
   *     be longer, but the rest may come from another leader.
   */
  public record Accepted(long matchIndex) implements Result {}

  /**
   * The sender's log does not contain the previous entry of the request, or the request is from an
   * earlier term.
   *
   * @param previous previous entry in the request. It tells which request was refused.
   * @param hint last entry up to {@code previous} whose term is not later than that of
   *     {@code previous}. No later entry can match. So the leader needs one round trip for each
   *     term, and not for each index (paper, section 5.3).
   */
  public record Refused(EntryId previous, EntryId hint) implements Result {}

  @Override
  public String toString() {
    String text = from + "→" + to + " AppendEntriesResponse t" + term;
    if (result instanceof Refused refused) {
      return text + " refused prev " + refused.previous() + " hint " + refused.hint();
    }
    return text + " ok match " + ((Accepted) result).matchIndex();
  }
}
