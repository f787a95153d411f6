// SPDX-License-Identifier: Apache-2.0
package io.quorate;

/**
 * No server has carried out the request of a remote client in time, and none will do so later. A
 * server also refuses its own callers with this exception, for example while its state is marked as
 * diverged ({@link StateMachine#digest}). You can safely retry the request.
 */
// The two subclasses are here because no other place compiles with all programs. A further direct
// subclass of RaftException breaks a switch that covers all of them. A subclass of
// NotLeaderException breaks a catch clause that names both.
@SuppressWarnings("deprecation")
public sealed class UnavailableException extends RaftException
    permits ProposalDroppedException, LeadershipTransferringException {
  private static final long serialVersionUID = 1;

  /** Creates the exception with the last reason that a server or the network gave. */
  public UnavailableException(String reason) {
    super("no server has carried out the request: " + reason);
  }
}
