// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A client that gets a backup of the leader's database. */
final class BackupClient implements Target {
  private final RaftClient<Bytes, Bytes> client;

  BackupClient(HostSettings settings) {
    client = RaftClient.builder(HostSettings.CLUSTER, Codec.bytes(), Codec.bytes())
        .servers(HostSettings.forAllServers(settings::address))
        .timeout(QuorateDatabase.LONG_TIMEOUT)
        .build();
  }

  CompletableFuture<?> backup(Path file) {
    return client.backup(file, QuorateServer.id(0));
  }

  @Override
  public boolean takesLoad() {
    return false;
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {
    return client.propose(Bytes.wrap(command));
  }
}
