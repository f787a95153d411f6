// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.ReadConsistency;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A client that sends queries. */
final class QuorateReader implements Target {
  private final HostSettings settings;
  private RaftClient<Bytes, Bytes> client;
  private ReadConsistency consistency = ReadConsistency.LINEARIZABLE;

  QuorateReader(HostSettings settings) {
    this.settings = settings;
    this.client = newClient(settings);
  }

  private static RaftClient<Bytes, Bytes> newClient(HostSettings settings) {
    RaftClient.Builder<Bytes, Bytes> builder = QuorateClients.builder(settings);
    return settings.scenario() == Scenario.HEDGED_READS
        ? builder.hedgeAfter(Duration.ofMillis(Scenario.HEDGING_MILLIS)).build()
        : builder.build();
  }

  /** Takes a new client, because the old one avoids the server that was paused last time. */
  @Override
  public void prepare(Load load) {
    client.close();
    client = newClient(settings);
    var written = client.propose(Bytes.utf8("write")).join();
    consistency = load.kind() == Load.Kind.OWN_WRITE_WITHOUT_LEADER
        ? ReadConsistency.after(written)
        : ReadConsistency.LINEARIZABLE;
  }

  @Override
  public boolean takesLoad() {
    return true;
  }

  @Override
  public CompletableFuture<?> send(byte[] question) {
    return client.query(QuorateState.COUNT, Bytes.wrap(question), consistency);
  }
}
