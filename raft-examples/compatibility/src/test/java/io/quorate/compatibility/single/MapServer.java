// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.single;

import io.quorate.RaftConfig;
import io.quorate.model.NodeId;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Serves the structures at the given address. It prints a line, and runs until its input ends. */
public final class MapServer {
  private MapServer() {}

  public static void main(String[] args) throws IOException {
    NodeId id = NodeId.of("n1");
    NettyTransport transport =
        NettyTransport.builder("shop", id).listen(args[0]).build();
    try (Structures structures = Structures.builder()
        .start(node -> node.transport(transport)
            .config(RaftConfig.builder().electionTimeout(Duration.ofMillis(300)).build())
            .dataDirectory(Path.of("data"))
            .seeds(Map.of(id, args[0])))) {
      structures.map("m").set("a", "b");
      System.out.println("ready");
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
