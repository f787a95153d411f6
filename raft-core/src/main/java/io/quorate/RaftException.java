// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a request. {@link #mayHaveApplied} tells whether you can safely retry the command.
 *
 * <p>A request can also fail with an {@code OutOfMemoryError}. A process that continues after one
 * is not reliable. Its effect depends on where it is thrown:
 *
 * <ul>
 *   <li>While a command or a read is under way: Its future completes once there is memory again,
 *       but possibly only at its timeout. If {@code propose} throws the error, or its future fails
 *       with the error, the command may or may not take effect.
 *   <li>While a command is encoded or validated: The future fails with a
 *       {@code CommandFailedException} whose cause is the error. You can propose that command
 *       again.
 *   <li>In a client's {@code propose} or {@code query}: The call throws the error, or blocks until
 *       there is memory.
 *   <li>While a connection or a client's session is opened: A later request or message opens it
 *       again. By default, that can take about 12 s for each IP address of the called server, so
 *       requests may time out first.
 *   <li>While a server learns the address of a member: The server may need a restart to reach that
 *       member.
 *   <li>In {@code close()}, a backup or a callback of a future: That work may never finish.
 *   <li>While the JVM initializes a class: The class stays unusable, which can break anything.
 *   <li>On Netty's thread {@code globalEventExecutor}: Each later {@code close()} in the process
 *       can take 10 s and log a warning.
 * </ul>
 */
public abstract sealed class RaftException extends RuntimeException
    permits NotLeaderException,
        LeadershipEndedException,
        CommandFailedException,
        OverloadedException,
        NodeStoppedException,
        MembershipChangeException,
        TransferFailedException,
        SnapshotFailedException,
        ReadTimeoutException,
        UnavailableException,
        CompactedException,
        OutcomeUnknownException {
  private static final long serialVersionUID = 1;

  private transient @Nullable FailureReason failureReason;

  RaftException(String message) {
    this(message, null);
  }

  RaftException(String message, @Nullable Throwable cause) {
    // No stack trace: it costs time when thousands of requests fail together, and the place in the
    // library would explain nothing.
    super(message, cause, false, false);
  }

  /**
   * Returns whether the command may have been applied, or may still be applied later. If false, you
   * can safely retry the command. After a {@link CommandFailedException}, that is useless.
   */
  public boolean mayHaveApplied() {
    return false;
  }

  /**
   * Gives a new exception its reason, and returns the exception.
   *
   * @hidden
   */
  @Internal
  @SuppressWarnings("InvalidBlockTag")
  public static <E extends RaftException> E withReason(FailureReason reason, E failure) {
    ((RaftException) failure).failureReason = reason;
    return failure;
  }

  /**
   * Returns the reason for any failure.
   *
   * @hidden
   */
  @Internal
  @SuppressWarnings("InvalidBlockTag")
  public static FailureReason reasonOf(Throwable failure) {
    return failure instanceof RaftException own && own.failureReason != null
        ? own.failureReason
        : FailureReason.OTHER;
  }
}
