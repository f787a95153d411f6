// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

/** The failure of a remote client's query, with a reason by which code can decide. */
public final class QueryException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  public final FailureReason reason;

  public QueryException(FailureReason reason, String message) {
    super(message);
    this.reason = reason;
  }
}
