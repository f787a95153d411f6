// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

/** An exception whose {@link #getMessage} throws another exception. */
final class Unprintable extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final RuntimeException onGetMessage;

  Unprintable(RuntimeException onGetMessage) {
    this.onGetMessage = onGetMessage;
  }

  @Override
  public String getMessage() {
    throw onGetMessage;
  }
}
