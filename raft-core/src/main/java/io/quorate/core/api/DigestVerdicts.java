// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.message.types.Ruling.Blame;
import io.quorate.model.NodeId;
import java.util.Collections;
import java.util.Map;

/**
 * The conclusions from the digests, as one server knows them.
 *
 * @param own reason why the state of this server counts as wrong
 * @param withheld whether no other server and no backup may get the state of this server
 * @param unconfirmed whether this server has restarted or joined, and can still learn that a
 *     majority agrees with its state
 * @param hasDigests whether the state machine has returned a digest
 * @param followers why each follower is marked as diverged, if it is. Empty on servers that do not
 *     lead.
 */
public record DigestVerdicts(
    Blame own,
    boolean withheld,
    boolean unconfirmed,
    boolean hasDigests,
    Map<NodeId, Blame> followers) {
  /** The conclusions of a server that knows of no difference. */
  public static final DigestVerdicts NONE =
      new DigestVerdicts(Blame.NONE, false, false, false, Collections.emptyMap());

  /** Returns whether the other members may replace their snapshots with one of this server. */
  public boolean mayShare() {
    return !withheld && !(unconfirmed && hasDigests);
  }

  /** Returns whether the state of this server counts as wrong. */
  public boolean isMarkedDiverged() {
    return own != Blame.NONE;
  }
}
