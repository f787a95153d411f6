// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code snapshot}. */
@Command(name = "snapshot", description = "Takes a snapshot on a server, and compacts its log.")
public final class SnapshotCommand extends ClusterCommand {
  @Parameters(paramLabel = "SERVER", description = "Id of the server.")
  private NodeId server;

  @Override
  protected OnlyGroup onlyGroup() {
    return OnlyGroup.IF_MOST_ANSWER;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) {
    requireServer(reportsBeforeChange(client), server);
    EntryId last = Waits.join(client.snapshot(server));
    output.print(
        Map.of("index", last.index(), "term", last.term()),
        server + " has a snapshot up to entry " + last.index() + " (term " + last.term() + ")");
    return 0;
  }
}
