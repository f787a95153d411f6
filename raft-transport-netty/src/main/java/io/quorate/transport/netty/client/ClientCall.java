// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.RaftException;
import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.RetryState;
import io.quorate.concurrent.RequestFuture;
import io.quorate.text.FailureReason;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.transport.netty.route.IdentityGuard;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.wire.Fields;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request of an application to the cluster. The client sends it until it has an outcome. */
public abstract class ClientCall<T> {
  private static final int OWN_BYTES = 256;
  private static final String NEW_LINE = System.lineSeparator();

  final RequestFuture<T> future = new RequestFuture<>(NetworkThread::isCurrent);

  /** Time at which the call ends, on the clock of {@link System#nanoTime}. */
  final long deadline;

  final RetryState retries = new RetryState();

  /** The call must not wait behind others, and has no lane yet. */
  boolean isUrgent;

  /** Position in {@link OpenCalls}, or -1 if the call has not begun or has ended. */
  int position = -1;

  /** The older one of the open attempts, or null if none is open. */
  @Nullable
  Attempt first;

  /** The attempt that is open beside the first, or null. */
  @Nullable
  Attempt second;

  /** Time since which the call waits for the first attempt alone. */
  long aloneSince;

  /** The answer that fails the call unless the attempt that is still open succeeds, or null. */
  @Nullable
  ClientResponse heldFailure;

  /** Last reason of each server why the call has no outcome yet. */
  private Map<NodeAddress, String> obstacles = Map.of();

  /** Servers whose last reason is final. */
  private Set<NodeAddress> refusers = Set.of();

  /** A server has received an attempt. */
  private boolean wasReceived;

  private int attempts;

  ClientCall(long deadline) {
    this.deadline = deadline;
  }

  /** Returns the time at which a request with this timeout must have ended. */
  public static long deadlineAfter(Duration timeout) {
    if (timeout.isZero() || timeout.isNegative() || timeout.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException("timeout is " + timeout + ", must be up to a day");
    }
    return System.nanoTime() + timeout.toNanos();
  }

  /** Returns what the servers have to do. */
  abstract ClientRequest.Action action();

  /** Returns the further facts of the request. */
  Fields fields() {
    return Fields.NONE;
  }

  /** Returns the number of bytes that the call needs in memory. */
  abstract int size();

  final int weight() {
    return OWN_BYTES + size();
  }

  /** Completes the future with the content of a successful response. */
  abstract void succeed(ClientResponse response);

  /** Completes the future with the reason why the request failed. */
  abstract void fail(ClientResponse response);

  /** Notes that the client no longer follows this call. Its future may have ended long before. */
  void onEnded() {}

  /** Fails the call, because no server can ever carry it out. */
  void refuse(String reason) {
    future.completeExceptionally(new IllegalArgumentException(reason));
  }

  /** Returns whether the request can change something. Otherwise it can always be repeated. */
  boolean isWrite() {
    return false;
  }

  /**
   * Returns whether any server can carry out the request, also twice, and a healthy one does so
   * without waiting for anything but the cluster.
   */
  boolean isMovable() {
    return false;
  }

  /** Returns whether a success proves that its server follows a quorum, and applies its log. */
  boolean needsQuorum() {
    return false;
  }

  /** Returns whether the call must end now, whatever its last attempt has brought. */
  boolean isOver() {
    return System.nanoTime() - deadline >= 0;
  }

  /** Notes that this server has answered, but that the answer is no outcome. */
  final void repeatBecause(NodeAddress server, ClientResponse answer) {
    countAttempt();
    wasReceived = true;
    obstacles.put(server, answer.content().toUtf8());
    refusers.remove(server);
  }

  /** Notes that the last reason of this server is final. */
  final void onRefusedBy(NodeAddress server) {
    refusers.add(server);
  }

  /** Returns whether no attempt is open, and none of these servers can still say yes. */
  final boolean isRefusedByAll(List<NodeAddress> servers) {
    return !refusers.isEmpty() && !retries.isUnderWay() && refusers.containsAll(servers);
  }

  /** Notes that this server has not answered. */
  final void repeatBecause(NodeAddress server, @Nullable Throwable failure) {
    countAttempt();
    wasReceived |= RequestFailedException.maybeReceived(failure);
    if (failure instanceof RequestFailedException e && e.delivery == Delivery.REFUSED) {
      refusers.add(server);
    } else {
      refusers.remove(server);
    }
    String reason = RequestFailedException.reasonOf(failure).text();
    if (System.nanoTime() - deadline < 0) {
      obstacles.put(server, reason);
    } else {
      // This attempt was cut short, so an earlier reason says more.
      obstacles.putIfAbsent(server, reason);
    }
  }

  private void countAttempt() {
    if (attempts == 0) {
      obstacles = new LinkedHashMap<>();
      refusers = new HashSet<>();
    }
    attempts++;
  }

  /** Returns the number of attempts without an outcome. */
  final int attempts() {
    return attempts;
  }

  /**
   * Fails the call, because there is no time or no server left. Names each server that the client
   * has tried, and one with another identity, which the call may have avoided.
   */
  final void giveUp(IdentityGuard guard) {
    if (heldFailure != null) {
      fail(heldFailure);
      return;
    }
    if (obstacles.isEmpty()) {
      giveUp(
          retries.isUnderWay()
              ? "no server has answered in time"
              : "its time has passed while it waited for earlier requests of this client, or for the"
                  + " first answer of a server");
      return;
    }
    String tried = obstacles.size() < 2 ? "" : "tried " + obstacles.size() + " servers" + NEW_LINE;
    String check = refusers.isEmpty()
        ? "that the servers run"
        : "that the servers run with this name of the cluster and these settings for TLS";
    String advice = wasReceived ? "" : NEW_LINE + "Check these addresses, and " + check;
    String stranger = guard.describeStrangerBesides(obstacles.keySet());
    String avoided = stranger == null ? "" : NEW_LINE + stranger;
    String reason = tried + String.join(NEW_LINE, obstacles.values()) + avoided + advice;
    if (guard.isReplaced() && (this instanceof QueryCall || this instanceof WatchCall)) {
      future.completeExceptionally(
          RaftException.withReason(FailureReason.OTHER_CLUSTER, new UnavailableException(reason)));
    } else {
      giveUp(reason);
    }
  }

  /** Fails the call for this reason. */
  void giveUp(String reason) {
    future.completeExceptionally(
        isWrite() ? retries.failureOfWrite(reason) : new UnavailableException(reason));
  }
}
