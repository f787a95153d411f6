// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.transport.netty.proto.Refusal;

/** Thrown when this end of a handshake refuses the other end. */
final class RefusedException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Refusal refusal;
  private final String detail;

  RefusedException(RefusalReason reason, String explanation) {
    this(reason, explanation, "");
  }

  /**
   * Creates an exception.
   *
   * @param explanation text for both ends
   * @param detail text for this end only, or an empty string
   */
  RefusedException(RefusalReason reason, String explanation, String detail) {
    super(Printable.of(explanation));
    this.refusal = Refusals.of(reason, explanation);
    this.detail = Printable.of(detail);
  }

  /** Returns the refusal for the other end. */
  Refusal toSend() {
    return refusal;
  }

  /** Returns the refusal for the log and the listener of this end. */
  Refusal toReport() {
    return detail.isEmpty()
        ? refusal
        : refusal.toBuilder()
            .setExplanation(refusal.getExplanation() + ": " + detail)
            .build();
  }
}
