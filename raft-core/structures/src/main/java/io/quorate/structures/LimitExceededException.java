// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

/**
 * A request would exceed a limit of the {@link Structures}, which the message names. The request
 * has no effect.
 */
public final class LimitExceededException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with this reason. */
  public LimitExceededException(String reason) {
    super(reason);
  }
}
