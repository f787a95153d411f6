// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.Printable;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.RefusalCode;

/** Converts between the refusals in frames and their public {@link RefusalReason}. */
public final class RefusalFrames {
  private RefusalFrames() {}

  /** Returns a refusal. The explanation may contain text that the other end has sent. */
  public static Refusal of(RefusalReason reason, String explanation) {
    return printable(
        Refusal.newBuilder().setCode(codeOf(reason)).setExplanation(explanation).build());
  }

  /** Returns the refusal with an explanation that can be logged. */
  public static Refusal printable(Refusal refusal) {
    return refusal.toBuilder()
        .setExplanation(Printable.of(refusal.getExplanation()))
        .build();
  }

  /** Returns the reason, or {@link RefusalReason#OTHER} if only a later version knows it. */
  public static RefusalReason reasonOf(Refusal refusal) {
    for (RefusalReason reason : RefusalReason.values()) {
      if (codeOf(reason) == refusal.getCode()) {
        return reason;
      }
    }
    return RefusalReason.OTHER;
  }

  static Cause causeOf(Refusal refusal) {
    return switch (reasonOf(refusal)) {
      case WRONG_CLUSTER -> Cause.WRONG_SERVER;
      case UNTRUSTED -> Cause.CERTIFICATE;
      default -> Cause.REFUSED;
    };
  }

  private static RefusalCode codeOf(RefusalReason reason) {
    return switch (reason) {
      case WRONG_CLUSTER -> RefusalCode.REFUSAL_CODE_WRONG_CLUSTER;
      case UNEXPECTED_NODE -> RefusalCode.REFUSAL_CODE_UNEXPECTED_NODE;
      case UNKNOWN_NODE -> RefusalCode.REFUSAL_CODE_UNKNOWN_NODE;
      case VERSION_MISMATCH -> RefusalCode.REFUSAL_CODE_VERSION_MISMATCH;
      case NOT_SERVED -> RefusalCode.REFUSAL_CODE_NOT_SERVED;
      case NUMBER_MISSING -> RefusalCode.REFUSAL_CODE_NUMBER_MISSING;
      case UNTRUSTED -> RefusalCode.REFUSAL_CODE_UNTRUSTED;
      case OTHER -> RefusalCode.REFUSAL_CODE_UNSPECIFIED;
    };
  }
}
