// SPDX-License-Identifier: Apache-2.0
package io.quorate;

/**
 * A read was not answered in time. Either the leader could not reach a quorum, or this server has
 * not applied all entries that the read must see, or the query on an executor has not ended. You
 * can safely retry the read.
 */
public final class ReadTimeoutException extends RaftException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with the time that the read has waited. */
  public ReadTimeoutException(long millis) {
    super("within " + millis + " ms, no quorum confirmed the read, or this server did not apply all"
        + " entries that the read must see, or its state machine was busy");
  }

  /** Creates the exception with this reason. */
  public ReadTimeoutException(String reason) {
    super(reason);
  }
}
