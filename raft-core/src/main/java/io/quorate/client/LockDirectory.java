// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.StateMachine;
import java.util.List;

/** A state machine whose locks an operator can list and release, also without remote clients. */
public interface LockDirectory<C, R> extends StateMachine<C, R> {
  /** Reads the holders of the first locks or elections whose names sort after a name. */
  List<HeldLock> holders(boolean ofElections, String after, int limit);

  /** Returns the command that releases a handle. Any thread may call it. */
  C releaseOf(String lock, long fence);

  /** Returns whether that command has found its handle. */
  boolean hasReleased(R result);
}
