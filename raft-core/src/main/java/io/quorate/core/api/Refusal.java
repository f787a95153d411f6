// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/** The reason why the core refused a proposal or a read. A refused request has no effect. */
public enum Refusal {
  /** This server does not lead. */
  NOT_LEADER,
  /** Too many reads wait for a quorum already. */
  TOO_MANY,
  /** The leader is transferring its leadership, and accepts no new requests. */
  TRANSFERRING,
  /** This server, the leader or a majority of the voters has no room for further commands. */
  DISK_FULL,
  /** The state machine of this server makes no progress, so the request would get no answer. */
  STALLED,
  /** This server has stopped. */
  STOPPED
}
