// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.invariant.LogImage;
import org.jspecify.annotations.Nullable;

/**
 * A state of one server and the way to reach it from the server's last start. A core cannot be
 * copied, so the model checker repeats these steps to create a core in the same state.
 *
 * @param from the previous state, or null if the server has just started
 * @param event the event that led from the previous state to this one, or null
 * @param late whether writes waited after that event
 * @param startDisk disk from which the server started
 * @param disk current disk of the server
 * @param memory log in the core's memory
 * @param writes number of waiting writes
 */
record ServerState(
    @Nullable ServerState from,
    @Nullable ServerEvent event,
    boolean late,
    NodeId id,
    CheckedServer.DiskState startDisk,
    CheckedServer.DiskState disk,
    LogImage memory,
    long term,
    boolean leads,
    int writes) {

  /** Returns the current state of a server. */
  static ServerState of(
      NodeId id,
      CheckedServer server,
      @Nullable ServerState from,
      @Nullable ServerEvent event,
      boolean late,
      CheckedServer.DiskState startDisk) {
    CoreStatus status = server.status();
    return new ServerState(
        from,
        event,
        late,
        id,
        startDisk,
        server.disk(),
        server.memory(),
        status.term(),
        status.role() == RaftRole.LEADER,
        server.writes());
  }
}
