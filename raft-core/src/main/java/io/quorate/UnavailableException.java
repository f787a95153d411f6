// SPDX-License-Identifier: Apache-2.0
package io.quorate;

/**
 * No server has carried out the request of a remote client in time, and none will do so later. A
 * server also refuses its own callers with this exception, for example while its state is marked as
 * diverged ({@link StateMachine#digest}). You can safely retry the request.
 */
public final class UnavailableException extends RaftException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with the last reason that a server or the network gave. */
  public UnavailableException(String reason) {
    super("no server has carried out the request: " + reason);
  }
}
