// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Internal;
import io.quorate.runtime.context.KeySettings;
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

  /**
   * Creates the exception for a command that entered the log, but that the state machines could not
   * apply.
   *
   * @param reason description of the original exception, or the message of a
   *     {@code CommandFailedException} on another server
   * @param cause the original exception, or null if another process has thrown it
   */
  public CommandFailedException(String reason, @Nullable Throwable cause) {
    this(reason.startsWith(PREFIX) ? "" : PREFIX, reason, cause);
  }

  private CommandFailedException(String what, String reason, @Nullable Throwable cause) {
    super(what + reason, cause);
  }

  /**
   * Returns whether the command was refused because its {@linkplain RaftNode#proposeOnce
   * idempotency key} was used with another command.
   */
  public boolean isKeyReused() {
    return (PREFIX + KeySettings.REUSED).equals(getMessage());
  }

  /**
   * Returns the exception for a command that was refused before it entered the log.
   *
   * @param reason description of the original exception
   * @param cause the original exception, or null if another process has thrown it
   * @hidden
   */
  @Internal
  @SuppressWarnings("InvalidBlockTag")
  public static CommandFailedException ofRefusal(String reason, @Nullable Throwable cause) {
    return new CommandFailedException("the command was refused: ", reason, cause);
  }
}
