// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

/** The contact of a process with a quorum; see {@link Structures#addConnectionListener}. */
public enum ConnectionState {
  /** A quorum has lately confirmed a read, so listeners are current or are catching up. */
  CONNECTED,

  /** No quorum has answered in time, so what listeners have reported may be stale. */
  DISCONNECTED
}
