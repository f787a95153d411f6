// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static java.util.Objects.requireNonNull;

/**
 * An expected refusal of a {@link TypedCommand} or a {@link TypedQuery}, such as "not enough
 * money". The command then has no effect. A {@link BlockingCaller} throws a copy of the refusal,
 * and the future of a {@link Caller} fails with one.
 *
 * <p>A refusal travels as a result. So the servers do not vote on it, and a retry with the same
 * idempotency key gets the same refusal. The change feed leaves the command out.
 */
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String reason;

  /** Creates a refusal. Like a result, the reason must be the same on all servers. */
  public RefusedException(String reason) {
    super(requireNonNull(reason, "reason"), null, true, /* writableStackTrace= */ true);
    this.reason = reason;
  }

  /** Records no stack trace, so that a refusal costs as little as a result. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }

  /** Returns the application's reason, which is also the message. */
  public String reason() {
    return reason;
  }
}
