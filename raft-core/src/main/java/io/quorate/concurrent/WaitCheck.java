// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

/** A node without a {@link LibraryThread}, which knows by itself where a wait could not end. */
public interface WaitCheck {
  /** Throws an {@link IllegalStateException} if the calling code cannot wait for a request. */
  void requireMayWait();
}
