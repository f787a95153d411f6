// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import java.io.IOException;

/** Thrown when the other end violates the protocol. */
public final class ProtocolException extends IOException {
  private static final long serialVersionUID = 1;

  public ProtocolException(String message) {
    super(message);
  }

  public ProtocolException(String message, Throwable cause) {
    super(message, cause);
  }
}
