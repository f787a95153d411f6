// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import java.io.IOException;

/**
 * Thrown if the files for TLS need a further input, so that a program can name its option for it.
 */
public final class MissingInputException extends IOException {
  private static final long serialVersionUID = 1;

  /** The inputs that can be missing. */
  public enum Input {
    AUTHORITIES,
    PASSWORD
  }

  private final Input input;

  MissingInputException(Input input, String message) {
    super(message);
    this.input = input;
  }

  public Input input() {
    return input;
  }
}
