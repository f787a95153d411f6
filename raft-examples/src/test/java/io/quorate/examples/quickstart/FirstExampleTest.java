// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the lines of code with which the Javadoc begins. */
class FirstExampleTest {
  private static final Path SOURCE =
      Path.of("src/test/java/io/quorate/examples/quickstart/FirstExampleTest.java");
  private static final Path JAVADOC =
      Path.of("../raft-core/src/main/java/io/quorate/package-info.java");

  @TempDir
  private Path directory;

  private long runExample(NodeId self, String address) throws IOException {
    var servers = Map.of(self, address);
    var counter = new Counter(); // your own StateMachine
    var node = RaftNode.builder(counter, Codec.int64())
        .transport(NettyTransport.builder("counter", self).listen(address).build())
        .dataDirectory(directory)
        .seeds(servers)
        .start();

    long sum = node.propose(5L).join().result(); // on the disks of a quorum, and applied once
    long value = node.read(counter::value).join(); // linearizable on every server
    node.close();
    assertThat(value).isEqualTo(sum);
    return value;
  }

  @Test
  void theSecondStartContinuesWithTheState() throws IOException {
    String address = LoopbackPorts.reserveAddress();

    assertThat(runExample(NodeId.of("n1"), address)).isEqualTo(5);
    assertThat(runExample(NodeId.of("n1"), address)).isEqualTo(10);
  }

  @Test
  void theJavadocShowsThisCode() throws IOException {
    String source = Files.readString(SOURCE);
    String javadoc = Files.readString(JAVADOC).replaceAll("(?m)^ \\*", "");
    String code = source.substring(source.indexOf("var counter"), source.indexOf("node.close()"));

    assertThat(javadoc).containsIgnoringWhitespaces(code);
  }
}
