// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when a request has no response. Tells whether the server may have received it. */
public final class RequestFailedException extends IOException {
  private static final long serialVersionUID = 1;

  /** How far a request has come. */
  public enum Delivery {
    /** The request does not fit into a frame, so no server can ever receive it. */
    TOO_LARGE,
    /**
     * The request was not sent, or only to another cluster that has refused it, so it can safely be
     * sent again.
     */
    NOT_SENT,
    /** The request was not sent, and the server will refuse each further connection too. */
    REFUSED,
    /** The server has executed the request, but the answer does not fit into a frame. */
    ANSWER_TOO_LARGE,
    /** The server may have executed the request, or may still execute it. */
    SENT
  }

  public final Delivery delivery;

  private final Cause unreachable;

  public RequestFailedException(Delivery delivery, Unreachable why) {
    super(why.text());
    this.delivery = delivery;
    this.unreachable = why.cause();
  }

  /** Returns why a request that has failed in this way has no response. */
  public static Unreachable reasonOf(@Nullable Throwable failure) {
    return new Unreachable(
        failure instanceof RequestFailedException e ? e.unreachable : Cause.OTHER,
        String.valueOf(failure == null ? null : failure.getMessage()));
  }

  /** Returns whether a server may have received a request that has failed in this way. */
  public static boolean maybeReceived(@Nullable Throwable failure) {
    return !(failure instanceof RequestFailedException e)
        || e.delivery == Delivery.SENT
        || e.delivery == Delivery.ANSWER_TOO_LARGE;
  }
}
