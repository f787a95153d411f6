// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Clients that take turns. Each has its own connections. */
final class QuorateClients implements Target {
  private final List<RaftClient<Bytes, Bytes>> clients = new ArrayList<>();
  private int turn;

  QuorateClients(HostSettings settings) {
    if (settings.scenario().hasDatabase()) {
      clients.add(builder(settings).timeout(QuorateDatabase.PATIENCE).build());
    }
    for (int i = 0; i < settings.scenario().clients(); i++) {
      RaftClient.Builder<Bytes, Bytes> client = builder(settings);
      if (i > 0 && settings.scenario() == Scenario.CLIENTS_ON_ONE_THREAD) {
        client.shareThreadWith(clients.get(0));
      }
      clients.add(client.build());
    }
  }

  static RaftClient.Builder<Bytes, Bytes> builder(HostSettings settings) {
    return RaftClient.builder(HostSettings.CLUSTER, Codec.bytes(), Codec.bytes())
        .servers(HostSettings.forAllServers(settings::address));
  }

  CompletableFuture<?> backup(Path file) {
    return clients.get(0).backup(file, QuorateServer.id(0));
  }

  @Override
  public boolean takesLoad() {
    return true;
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {
    turn = (turn + 1) % clients.size();
    return clients.get(turn).propose(Bytes.wrap(command));
  }
}
