// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

/** A command of a remote client was not applied, because its session had ended. */
public final class SessionEndedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  SessionEndedException() {
    super("the session of the command has ended");
  }
}
