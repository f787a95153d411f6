// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import java.nio.file.Path;

/** A server of the ledger, whose arguments are its id, the seeds and its directory. */
final class LedgerServer {
  static final String USAGE = "usage: LedgerServer ID ID=HOST:PORT[,...] DIRECTORY";

  private LedgerServer() {}

  @SuppressWarnings("NullAway") // The seeds contain the id.
  public static void main(String[] args) throws Exception {
    if (args.length != 3 || !NodeAddress.parseSeeds(args[1]).containsKey(NodeId.of(args[0]))) {
      System.err.println(USAGE);
      System.exit(2);
    }
    var self = NodeId.of(args[0]);
    var seeds = NodeAddress.parseSeeds(args[1]); // n1=127.0.0.1:7101,n2=127.0.0.1:7102,...
    var tcp = NettyTransport.builder("ledger", self).listen(seeds.get(self)).build();
    var machine = Ledger.SERVICE.newStateMachine();
    var builder = machine.nodeBuilder().transport(tcp).seeds(seeds).openAdministration(true);
    var node = builder.dataDirectory(Path.of(args[2])).start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    node.awaitReady();
    System.out.println("READY");
    Thread.currentThread().join();
  }
}
