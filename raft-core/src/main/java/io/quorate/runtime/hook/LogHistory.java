// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import org.jspecify.annotations.Nullable;

/** The log of a server, as far as its state machine has applied it. */
public interface LogHistory {
  /**
   * Returns a name that two servers give an index only if their states after it must be equal, as
   * for a stored digest. Returns null if this server cannot vouch for that state. Only the thread
   * that applies commands may call this.
   */
  @Nullable
  String nameAt(long index);
}
