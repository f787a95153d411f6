// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Internal;
import io.quorate.text.FailureReason;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The server accepted the request, but does not know its outcome. A command may have been applied
 * already, may be applied later, or may never be applied. If you retry it, it may be applied twice.
 */
public final class OutcomeUnknownException extends RaftException {
  private static final long serialVersionUID = 1;

  private static final String PREFIX = "the command may or may not be applied: ";

  @SuppressWarnings("StaticAssignmentOfThrowable") // It has no stack trace, and callers get copies.
  private static final OutcomeUnknownException REPEAT = withReason(
      FailureReason.REPEAT,
      ofLostResult(
          "the cluster has applied the first command with this key, but no longer knows its result"));

  private final boolean isHandled;

  /** Creates the exception with the reason why the outcome is unknown. */
  public OutcomeUnknownException(String reason) {
    this(PREFIX + reason, reason, false);
  }

  private OutcomeUnknownException(String message, String detail, boolean isHandled) {
    super(message, detail, null);
    this.isHandled = isHandled;
  }

  /**
   * Returns the exception for a command whose result is lost. Do not retry it.
   *
   * @param message the reason, or null if the cluster has only forgotten the result
   * @hidden
   */
  @Internal
  public static OutcomeUnknownException ofLostResult(@Nullable String message) {
    String text = Objects.requireNonNullElse(
        message, "the cluster has handled the command, but no longer knows its result");
    return new OutcomeUnknownException(text, text, true);
  }

  /**
   * Returns the exception for the repeat of a command with a key whose result is lost. The first
   * command has not failed, because that would have freed the key. It is always the same object.
   *
   * @hidden
   */
  @Internal
  public static OutcomeUnknownException ofRepeat() {
    return REPEAT;
  }

  /**
   * Returns whether the cluster has certainly handled the command, so that only its result is
   * unknown.
   */
  public boolean isHandled() {
    return isHandled;
  }

  @Override
  public boolean mayHaveApplied() {
    return true;
  }
}
