// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

/** The state machine of a peer, with the bytes of its requests and results. */
interface PeerState {
  /** As often as Quorate takes a snapshot by default. */
  int COMMANDS_OF_SNAPSHOT = 100_000;

  static PeerState of(Scenario scenario) {
    return scenario.hasLedger() ? new JsonLedger() : new Counter();
  }

  /** Returns the command for a load that offers these bytes. */
  byte[] newCommand(byte[] offered);

  byte[] newQuery();

  /** Applies a command or answers a query. The result may be empty unless it is needed. */
  byte[] apply(byte[] request, int offset, int length, boolean needsResult);

  /** Returns what the caller makes of a result. */
  Object decode(byte[] result);

  /** Answers a query on any thread of this process, which needs no bytes. */
  Object readLocally();

  /** Returns the number of applied commands. */
  long count();

  byte[] snapshot();

  void restore(byte[] snapshot);
}
