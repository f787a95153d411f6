// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Internal;
import io.quorate.text.FailureReason;
import io.quorate.text.QueryException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a request. {@link #mayHaveApplied} tells whether you can safely retry the command.
 *
 * <pre>{@code
 * try {
 *   bank.call(transfer);
 * } catch (RaftException e) {
 *   IO.println(e.mayHaveApplied() ? "It may still take effect." : "Nothing has changed.");
 * }
 * }</pre>
 *
 * <p>A blocking method throws the exception itself, with the stack trace of its caller. The failure
 * of a future has no stack trace, and {@code join} wraps it in a {@code CompletionException}.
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
 * {@link CompactedException}, and both with a {@link HistoryReplacedException}. The requests of
 * operators can fail with a {@link MembershipChangeException}, a {@link TransferFailedException} or
 * a {@link SnapshotFailedException}.
 *
 * <h2>Corner cases</h2>
 *
 * A request can also fail with an {@code OutOfMemoryError}, after which a command may or may not
 * take effect. See {@code docs/operate/deployment.md}.
 */
public abstract sealed class RaftException extends RuntimeException implements Cloneable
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

  private final String detail;
  private FailureReason failureReason = FailureReason.OTHER;

  RaftException(String message) {
    this(message, null);
  }

  RaftException(String message, @Nullable Throwable cause) {
    this(message, message, cause);
  }

  RaftException(String message, String detail, @Nullable Throwable cause) {
    super(message, cause, /* enableSuppression= */ false, /* writableStackTrace= */ true);
    this.detail = detail;
  }

  /**
   * Returns the message without the words that only describe the type, such as "try again later".
   */
  public final String detail() {
    return detail;
  }

  /**
   * Records no stack trace, because that costs time when thousands of requests fail together, and
   * the place in the library would explain nothing.
   */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }

  /**
   * Returns the exception that a blocking method throws for a failure, with the frames of the
   * calling thread at the end of its stack trace. They replace those of an earlier caller.
   *
   * <p>A {@code RaftException} is copied, because one object can fail many requests. Any other
   * exception is changed in place, because only its own class could copy it. If the heap is full,
   * the failure stays as it is, because its type tells whether a command may be applied.
   *
   * @hidden
   */
  @Internal
  @SuppressWarnings("unchecked") // A clone has the class of its original.
  public static <E extends Throwable> E forCaller(E failure) {
    try {
      E own = failure instanceof RaftException shared ? (E) shared.clone() : failure;
      StackTraceElement[] caller = new Throwable().getStackTrace();
      StackTraceElement[] origin = own.getStackTrace();
      // The frame of this method marks where the frames of a caller begin.
      int kept = 0;
      while (kept < origin.length && (caller.length == 0 || !origin[kept].equals(caller[0]))) {
        kept++;
      }
      StackTraceElement[] both = Arrays.copyOf(origin, kept + caller.length);
      System.arraycopy(caller, 0, both, kept, caller.length);
      own.setStackTrace(both);
      return own;
    } catch (CloneNotSupportedException | OutOfMemoryError _) {
      return failure;
    }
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
    return failure instanceof RaftException own
        ? own.failureReason
        : failure instanceof QueryException query ? query.reason : FailureReason.OTHER;
  }
}
