// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The server did not accept the request, because too many others are waiting or because disks are
 * full. This is Quorate's backpressure. You can safely retry the request, preferably with a
 * backoff.
 *
 * <pre>{@code
 * if (failure instanceof OverloadedException overloaded) {
 *   retryIn(overloaded.retryAfter().orElse(backoff));
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/operate/troubleshooting.md}.
 *
 * <p>If the exception persists, read the cause in its message. For too many open requests, send
 * fewer at once, or raise {@link RaftConfig.Builder#maxPendingBytes} or the client's
 * {@code maxInFlightBytes}. For a slow state machine, reduce the load or make it faster. A longer
 * {@link RaftConfig.Builder#requestTimeout} lets a server accept a longer burst.
 *
 * <h2>A slow state machine</h2>
 *
 * A server also refuses requests if its state machine would need longer than the request timeout
 * for its backlog. It needs some time to notice a backlog, so the first requests of a burst can
 * still time out. So can some later ones in a lasting overload, in which each group may also change
 * its leader once.
 *
 * <p>A slow server still accepts {@code LOCAL} reads, the requests of operators, and the requests
 * that renew or release a lock, although these may wait behind the backlog. If the slow server is
 * not ready, it refuses those requests for locks from remote clients, so that the clients move to a
 * faster server.
 *
 * <h2>Corner cases</h2>
 *
 * A follower refuses commands that it could not apply soon, and a {@code RaftClient} then tries
 * another server. A follower also refuses commands once it has waited 5 s for the cluster's
 * decision on a failed command. In both cases, the follower still accepts {@code LOCAL} reads and
 * readers of the change feed, but a read times out as long as the state machine cannot continue.
 *
 * <p>A server that replays its log or restores a snapshot accepts requests until it sees that they
 * would time out.
 *
 * <p>A server that has been restoring a snapshot for longer than {@code requestTimeout} refuses
 * requests like a slow server, and so can a server with a long replay after its start. It does not
 * report {@code backlog} in these two cases.
 *
 * @implNote A server needs at least a fifth of the request timeout to notice a backlog. Beside
 *     hundreds of busy groups, a backlog has only a few entries. It then comes and goes with the
 *     group's turns, and the other servers count as faster only if they are more than three turns
 *     ahead.
 */
public final class OverloadedException extends RaftException {
  private static final long serialVersionUID = 1;
  private static final String ADVICE = ": try again later";

  private final @Nullable Duration retryAfter;

  /** Creates the exception with this reason. */
  public OverloadedException(String reason) {
    super(reason + ADVICE, reason, null);
    this.retryAfter = null;
  }

  /** Creates the exception for an overload that lasts at least for this time. */
  public OverloadedException(String reason, Duration retryAfter) {
    super(reason + ADVICE, reason, null);
    this.retryAfter = requireNonNull(retryAfter, "retryAfter");
  }

  /** Creates the exception for a server that has reached {@link RaftConfig#maxPendingBytes}. */
  public OverloadedException(long waitingBytes, long maxBytes) {
    this("requests of " + waitingBytes + " bytes are waiting, and the limit is " + maxBytes
        + " (RaftConfig.maxPendingBytes)");
  }

  /**
   * Returns the time before which a retry is in vain, if the server knows it. For a group that has
   * all its idempotency keys in use, that is the time until one of them ends.
   */
  public Optional<Duration> retryAfter() {
    return Optional.ofNullable(retryAfter);
  }
}
