// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import org.jspecify.annotations.Nullable;

/** The type of a frame. The codes are part of the protocol and never change. */
public enum FrameType {
  HELLO(1),
  WELCOME(2),
  REFUSAL(3),
  PING(4),
  PONG(5),
  CHALLENGE(6),
  PROOF(7),
  /** One message of preview 10. */
  OLD_MESSAGE(16),
  GROUP(18),
  ASK_GROUP(19),

  /** Tells the sender of a large message that its bytes arrive. The header is that of a ping. */
  ARRIVING(20),

  /** Several messages of preview 10. */
  OLD_MESSAGES(21),

  /** Ends a connection whose messages go on in a newer one. The header is that of a ping. */
  LAST(22),
  /** A {@link MessageFrame}. The header is empty. */
  MESSAGES(23),

  REQUEST(32),
  RESPONSE(33),

  /** A {@link Batch} of requests. */
  REQUESTS(34),

  /** A {@link Batch} of responses to requests that have come in batches. */
  RESPONSES(35),

  /** A client's request for {@link MemberHosts}, and each answer. The header is empty. */
  HOSTS(36);

  private static final @Nullable FrameType[] BY_CODE = new @Nullable FrameType[256];

  static {
    for (FrameType type : values()) {
      BY_CODE[type.code] = type;
    }
  }

  private final int code;

  FrameType(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Returns the type with this code, or null if only a later version knows the code. */
  public static @Nullable FrameType ofCode(int code) {
    return BY_CODE[code & 0xff];
  }
}
