// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.Codec;
import io.quorate.transport.netty.RaftClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A client that is no part of a server. It takes the same requests as {@link ServerMain}. */
final class RemoteClient implements AutoCloseable {
  /** So short that reads race on two servers also between the faults. */
  private static final Duration HEDGE_AFTER = Duration.ofMillis(2);

  private final RaftClient<String, String> client;

  RemoteClient(List<String> servers, Duration timeout) {
    client = RaftClient.builder(ServerMain.CLUSTER, Codec.utf8(), Codec.utf8())
        .servers(servers)
        .timeout(timeout)
        .hedgeAfter(HEDGE_AFTER)
        .build();
  }

  CompletableFuture<String> ask(String request) {
    String[] words = request.split(" ", -1);
    CompletableFuture<String> answer = words[0].equals("read")
        ? client.query(KeyValueStore.GET, words[2], ServerMain.consistency(words[1]))
        : client.propose(ServerMain.command(words)).thenApply(applied -> applied.result());
    return ServerMain.describe(answer);
  }

  @Override
  public void close() {
    client.close();
  }
}
