// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.RaftConfig;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.multigroup.CoalescedHeartbeat;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The server of a node that the application starts without a {@code RaftServer}. It listens only
 * while that node runs, and ends with it. It has neither a common heartbeat nor a common memory
 * budget.
 */
final class SingleNodeServer extends ServerRuntime {
  SingleNodeServer(ServerResources resources, Workers workers) {
    super(resources, workers, RaftConfig.DEFAULT, null, CoalescedHeartbeat.NONE, null);
  }

  /** Refuses to start a single node as a new one in the storage of a server with many groups. */
  @Override
  void checkNewGroup(GroupId group) {
    List<Long> others = resources().storage().groups().stream()
        .map(GroupId::value)
        .sorted()
        .limit(10)
        .toList();
    if (!others.isEmpty()) {
      throw new IllegalStateException("the storage of " + parts().self() + " belongs to a"
          + " RaftServer: it has no data of group " + group.value() + ", but of the groups "
          + others + ". Open it with RaftServer.builder()");
    }
  }

  @Override
  void joinNetwork(GroupId group, ClusterView view) throws IOException {
    listen(null);
  }

  @Override
  void leaveNetwork(GroupId group) {
    closeTransport();
  }

  /**
   * Does not wait, because the server closes next, and completes all writes before it closes the
   * log.
   */
  @Override
  void finishWrites(GroupId group, CompletableFuture<Void> written) {
    parts().pings.post(new MemberPings.Members(group, List.of()));
    written.complete(null);
  }

  @Override
  void onNodeEnded() {
    close();
  }
}
