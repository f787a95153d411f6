// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import java.io.IOException;

/** Thrown when a request has no response. Tells whether the server may have received it. */
final class RequestFailedException extends IOException {
  private static final long serialVersionUID = 1;

  /** The reason why there is no response. */
  enum Reason {
    /** The request does not fit into a frame. It was not sent. */
    TOO_LARGE,
    /** The client could not connect. The request was not sent. */
    NOT_CONNECTED,
    /** The server refuses this client, and will refuse it again. The request was not sent. */
    REFUSED,
    /** The connection was lost after the request had been sent. */
    DISCONNECTED,
    /** The response did not arrive in time. */
    TIMED_OUT,
    /** The client was closed. */
    CLOSED,
    /** The server received the request, and answered that there is no response. */
    FAILED
  }

  private final Reason reason;
  private final boolean maybeReceived;

  RequestFailedException(Reason reason, boolean maybeReceived, String message) {
    super(message);
    this.reason = reason;
    this.maybeReceived = maybeReceived;
  }

  /** Returns the reason why there is no response. */
  Reason reason() {
    return reason;
  }

  /**
   * Returns whether the server may have received the request. If so, the server may have executed
   * it, or may still execute it. If not, the request can safely be sent again.
   */
  boolean maybeReceived() {
    return maybeReceived;
  }
}
