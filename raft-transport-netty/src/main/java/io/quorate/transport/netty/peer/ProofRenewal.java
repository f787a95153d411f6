// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.handshake.Dialer;
import java.util.function.BooleanSupplier;

/**
 * Decides when a link replaces a connection that it has opened without a proof of the cluster's
 * secret. Confined to the event loop.
 */
final class ProofRenewal {
  static final String SECRET_IS_KNOWN = "the cluster has a secret now";

  /** Time between two handshakes beside a connection without a proof. */
  private static final long HANDSHAKE_MILLIS = 1_000;

  private final Connection connection;
  private final CallingEnd.Node caller;
  private final BooleanSupplier isKeptUp;
  private final Runnable dialAgain;
  private final LinkTimer nextHandshake;

  ProofRenewal(
      Connection connection,
      CallingEnd.Node caller,
      Dialer dialer,
      BooleanSupplier isKeptUp,
      Runnable dialAgain) {
    this.connection = connection;
    this.caller = caller;
    this.isKeptUp = isKeptUp;
    this.dialAgain = dialAgain;
    this.nextHandshake = new LinkTimer(dialer, this::repeatHandshake);
    if (!caller.own().hasSecret()) {
      nextHandshake.start(HANDSHAKE_MILLIS);
    }
  }

  /** Returns whether the connection lacks a proof that a new one could have. */
  boolean isDue() {
    return !caller.own().hasSecret()
        && caller.local().clusters().mustReplace(caller.target(), caller.own());
  }

  /**
   * Opens a connection with a proof, if the present one has none. The link uses the present one
   * until then, because a pause on all links of a new cluster could cost it its leader.
   */
  void offer() {
    if (isDue()) {
      dialAgain.run();
    }
  }

  /**
   * Closes a connection that was opened before this server knew the secret of the cluster. The
   * other server may still lack the secret, and learns it only when this server connects.
   */
  void require() {
    if (isDue()) {
      connection.close(SECRET_IS_KNOWN);
    }
  }

  /**
   * Begins another handshake while the connection has no proof. A group that waits to form keeps
   * such a connection open for any time. Meanwhile another group may add this server, whose first
   * question for the secret was dropped. The hello repeats it, and the handshake goes further only
   * if it can bring a proof.
   */
  private void repeatHandshake() {
    nextHandshake.start(HANDSHAKE_MILLIS);
    if (isKeptUp.getAsBoolean() && caller.local().clusters().size() > 1) {
      dialAgain.run();
    }
  }

  /** Notes that the link has left the connection. */
  void stop() {
    nextHandshake.cancel();
  }
}
