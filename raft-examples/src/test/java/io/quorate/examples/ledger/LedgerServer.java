// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.ledger;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import java.nio.file.Path;

/** A server of the ledger, whose arguments are its id, the seeds and its directory. */
final class LedgerServer {
  private LedgerServer() {}

  public static void main(String[] args) throws Exception {
    var self = NodeId.of(args[0]);
    var seeds = NodeAddress.parseSeeds(args[1]); // n1=alpha:7100,n2=beta:7100,n3=gamma:7100
    var tcp = NettyTransport.builder("ledger", self).listen(seeds.get(self)).build();
    var machine = Ledger.SERVICE.newStateMachine();
    var builder = machine.nodeBuilder().transport(tcp).seeds(seeds);
    var node = builder.dataDirectory(Path.of(args[2])).start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    node.awaitReady();
    System.out.println("READY");
    Thread.currentThread().join();
  }
}
