// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Internal;
import io.quorate.text.FailureReason;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a request. {@link #mayHaveApplied} tells whether you can safely retry the command.
 *
 * <pre>{@code
 * try {
 *   client.propose(5L).join();
 * } catch (CompletionException e) {
 *   if (e.getCause() instanceof RaftException failure && !failure.mayHaveApplied()) {
 *     System.out.println("Nothing has changed: " + failure.getMessage());
 *   } else {
 *     throw e; // The command may still take effect.
 *   }
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/operate/troubleshooting.md}.
 *
 * <h2>Whether to propose a command again</h2>
 *
 * <ul>
 *   <li>{@link OutcomeUnknownException}: The command may or may not take effect. Propose it again
 *       only if it is idempotent or has a {@linkplain RaftNode#proposeOnce key}, and not if it
 *       {@linkplain OutcomeUnknownException#isHandled was handled}.
 *   <li>{@link CommandFailedException}: Your codec or state machine has refused the command, so a
 *       retry is useless unless the cause is an {@code OutOfMemoryError}.
 *   <li>{@link NotLeaderException}, {@link UnavailableException}, {@link OverloadedException},
 *       {@link NodeStoppedException} and {@link LeadershipEndedException}: The command was not
 *       applied and never will be, so a retry is safe.
 * </ul>
 *
 * <h2>Other requests</h2>
 *
 * A read can also fail with a {@link ReadTimeoutException}, and a reader of the change feed with a
 * {@link CompactedException}. The requests of operators can fail with a
 * {@link MembershipChangeException}, a {@link TransferFailedException} or a
 * {@link SnapshotFailedException}.
 *
 * <h2>Corner cases</h2>
 *
 * A request can also fail with an {@code OutOfMemoryError}, after which a command may or may not
 * take effect. See {@code docs/operate/deployment.md}.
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
  @SuppressWarnings("exports")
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
  @SuppressWarnings("exports")
  public static FailureReason reasonOf(Throwable failure) {
    return failure instanceof RaftException own && own.failureReason != null
        ? own.failureReason
        : FailureReason.OTHER;
  }
}
