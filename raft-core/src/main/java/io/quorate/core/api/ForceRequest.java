// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * A request of an operator to force a configuration on this server. The core names this object when
 * it reports the outcome.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
public interface ForceRequest {
  /**
   * Highest term that a jump after a fork reaches. It leaves enough terms, whatever a clock shows.
   */
  long MAX_TERM = 1L << 52;

  /** Returns the servers that become the only members. */
  List<NodeId> voters();

  /** Returns the other servers that run, as far as the operator knows. */
  List<NodeId> running();

  /**
   * Returns the last entry of this server at the time when the operator chose it, as in
   * {@code RaftCore.forkPoint}.
   */
  EntryId last();
}
