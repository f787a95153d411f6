// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.util.Map;
import picocli.CommandLine.Command;

/** The command {@code spread}. */
@Command(
    name = "spread",
    description = "Balances the leaders of all groups of a RaftServer over the servers.")
public final class SpreadCommand extends ClusterCommand {
  @Override
  public int run(RaftClient<Bytes, Bytes> client) {
    Waits.join(client.spreadLeaders());
    output.print(Map.of("spreading", true), "The servers spread the leaders now.");
    return 0;
  }
}
