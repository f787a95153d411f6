// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code transfer}. */
@Command(name = "transfer", description = "Transfers the leadership to another voter.")
public final class TransferCommand extends ClusterCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "SERVER",
      description = "Id of the new leader. Default: the voter that is most up to date.")
  private @Nullable NodeId target;

  @Override
  public int run(RaftClient<Bytes, Bytes> client) {
    var unused = reports(client);
    NodeId leader = Waits.join(
        target == null ? client.transferLeadership() : client.transferLeadership(target));
    output.print(Map.of("leader", leader), leader + " is the leader now");
    return 0;
  }
}
