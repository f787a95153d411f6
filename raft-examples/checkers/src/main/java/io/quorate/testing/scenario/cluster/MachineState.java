// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.Bytes;
import java.util.List;

/**
 * State of a node's state machine, as a snapshot stores it.
 *
 * @param commands the applied commands, in order
 * @param sessions the session table in its binary form
 */
public record MachineState(List<String> commands, Bytes sessions) {
  /** State before the first command. */
  public static final MachineState EMPTY = withoutSessions(List.of());

  public MachineState {
    commands = List.copyOf(commands);
  }

  /** Returns the state after the given commands, none of which belongs to a session. */
  static MachineState withoutSessions(List<String> commands) {
    return new MachineState(commands, new ServerSessions().toBytes());
  }
}
