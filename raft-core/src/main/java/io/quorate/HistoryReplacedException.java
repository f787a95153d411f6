// SPDX-License-Identifier: Apache-2.0
package io.quorate;

/**
 * A cursor or an index comes from a history that this cluster does not have: a forced configuration
 * or a restore has lost its entry, or it belongs to another cluster or group. Discard what you have
 * derived from that history, read the present state, and continue with the cursor of that read.
 */
public final class HistoryReplacedException extends CompactedException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with the first index from which the server has all commands. */
  public HistoryReplacedException(String message, long firstIndex) {
    super(message, firstIndex);
  }
}
