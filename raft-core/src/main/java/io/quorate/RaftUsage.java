// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import java.util.Map;

/**
 * What clients and the structures use of a server at one moment. Only Quorate implements this
 * interface, which may get further methods.
 */
public interface RaftUsage {
  /** Returns the number of connections of remote clients to this server, for all its groups. */
  int connectedClients();

  /** Returns the number of locks of the structures that have a holder, without elections. */
  long heldLocks();

  /**
   * Returns the limits of the structures by the names of their settings, such as
   * {@code maxMapBytes}. The map is empty without structures. If several groups have structures,
   * each limit is that of the group which has used the largest part of it.
   */
  Map<String, Limit> limits();

  /**
   * A limit and its use.
   *
   * @param used present use, which exceeds a limit that was lowered below it
   * @param max value of the setting
   */
  record Limit(long used, long max) {}
}
