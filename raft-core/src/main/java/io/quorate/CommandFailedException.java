// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Internal;
import io.quorate.text.FailureReason;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Codec} or the {@link StateMachine} has refused the command with an exception, or the
 * command is too large. No replica contains the command. Do not retry it.
 *
 * <p>The message contains the type and the message of the original exception. The cause is the
 * original exception, or null if only another process has thrown it.
 */
public final class CommandFailedException extends RaftException {
  private static final long serialVersionUID = 1;

  private static final String PREFIX = "the state machine could not apply the command: ";
  private static final String REFUSED = "the command was refused: ";

  private final boolean isInvalid;

  /**
   * Creates the exception for a command that entered the log, but that the state machines could not
   * apply.
   *
   * @param reason description of the original exception
   * @param cause the original exception, or null if another process has thrown it
   */
  public CommandFailedException(String reason, @Nullable Throwable cause) {
    super(PREFIX + reason, reason, cause);
    this.isInvalid = false;
  }

  private CommandFailedException(String reason, @Nullable Throwable cause, boolean isInvalid) {
    super(REFUSED + reason, cause);
    this.isInvalid = isInvalid;
  }

  /**
   * Returns whether the command was refused because its {@linkplain RaftNode#proposeOnce
   * idempotency key} was used with another command.
   */
  public boolean isKeyReused() {
    return reasonOf(this) == FailureReason.KEY_REUSED;
  }

  /**
   * Returns the exception for a command that was refused before it entered the log.
   *
   * @param reason description of the original exception
   * @param cause the original exception, or null if another process has thrown it
   * @hidden
   */
  @Internal
  public static CommandFailedException ofRefusal(String reason, @Nullable Throwable cause) {
    return new CommandFailedException(reason, cause, /* isInvalid= */ false);
  }

  /**
   * Returns the exception for a command that {@link StateMachine#validate} has refused in this
   * process, or that is too large.
   *
   * @hidden
   */
  @Internal
  public static CommandFailedException ofInvalid(String reason, Throwable cause) {
    return new CommandFailedException(reason, cause, /* isInvalid= */ true);
  }

  /**
   * Returns whether {@link #ofInvalid} has created this exception.
   *
   * @hidden
   */
  @Internal
  public boolean isInvalid() {
    return isInvalid;
  }
}
