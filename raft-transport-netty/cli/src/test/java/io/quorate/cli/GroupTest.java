// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class GroupTest {
  @Test
  void administersTheGroupsOfAServer(@TempDir Path data) throws IOException {
    NodeId n1 = NodeId.of("n1");
    String address = TestServers.freeAddress();
    try (RaftServer server = RaftServer.builder()
        .transport(NettyTransport.builder("groups", n1)
            .trustedNetwork()
            .listen(address)
            .build())
        .dataDirectory(data)
        .seeds(Map.of(n1, address))
        .config(TestServers.HASTY)
        .start()) {
      server
          .node(7, new Lengths(), Codec.utf8())
          .clients(Codec.int64())
          .start()
          .propose("abc")
          .join();
      String[] cluster = {"--cluster", "groups", "--server", address};

      assertThat(run(cluster, "status", "--group", "7").out()).containsPattern("n1 +leader");
      assertThat(run(cluster, "status", "--json").out())
          .startsWith("{\"healthy\":true,\"leader\":\"n1\",\"version\":1,\"findings\":[],")
          .contains("\"role\":\"leader\"", "\"groups\":1");
      // A pause of the machine can use up the time of a command before the server has answered.
      Run missing = Await.value(
          () -> run(cluster, "status", "--group", "0", "--timeout", "1"),
          run -> run.err().contains("group"));
      assertThat(missing.err()).contains("does not run group 0").contains("[7]");
      assertThat(run(cluster, "spread").code()).isZero();
    }
  }

  private static Run run(String[] cluster, String... command) {
    return Run.of(Stream.of(command, cluster).flatMap(Arrays::stream).toArray(String[]::new));
  }
}
