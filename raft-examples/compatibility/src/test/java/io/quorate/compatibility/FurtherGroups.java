// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

/** The use of the groups that a cluster has beside its ledgers, in a rolling upgrade. */
interface FurtherGroups {
  /** Runs once, while all servers have the old release. */
  default void begin() throws Exception {}

  /** Makes a server the leader of these groups. */
  default void lead(String asking, String leader) throws Exception {}

  /** Lets the other servers compact the entries that a stopped server needs next. */
  default void leaveBehind(String server) throws Exception {}

  /** Checks that a server that was left behind has got a snapshot. */
  default void checkRestored(String server) throws Exception {}

  /** Writes and reads on all servers and clients. */
  default void check() throws Exception {}

  /** Runs once, after the rollback of all servers. */
  default void end() throws Exception {}
}
