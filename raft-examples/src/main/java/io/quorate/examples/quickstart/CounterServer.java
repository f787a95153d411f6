// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/** Runs one of three servers, for example {@code CounterServer n1}. */
final class CounterServer {
  public static void main(String[] args) throws IOException {
    var self = NodeId.of(args[0]);
    var servers = NodeAddress.parseSeeds("n1=127.0.0.1:7101,n2=127.0.0.1:7102,n3=127.0.0.1:7103");
    var address = Objects.requireNonNull(servers.get(self), "The argument must be n1, n2 or n3.");
    var counter = new Counter();
    var node = RaftNode.builder(counter, Codec.int64())
        .transport(NettyTransport.builder("counter", self).listen(address).build())
        .dataDirectory(Path.of("data", self.value()))
        .seeds(servers)
        .start();

    while (System.in.read() >= 0) { // Enter reads the value and adds 1
      try {
        System.out.println("value " + node.read(counter::value).join());
        System.out.println("now " + node.propose(1L).join().result());
      } catch (CompletionException e) {
        System.out.println(e.getMessage());
      }
    }
    node.close();
  }
}
