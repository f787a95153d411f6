// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

/** A node that tells the structures how many watches its settings allow. */
public interface WatchCapacity {
  /** Returns the number of local watches that fit into {@code maxPendingBytes}. */
  long maxWatches();
}
