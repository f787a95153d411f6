// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.ThreadLimit;
import io.quorate.model.NodeId;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.tool.ToolClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS, host names and backups in a process that cannot start a thread. */
@Tag("slow")
class StarvedServerTest {
  private static final NodeId SELF = NodeId.of("n1");

  @Test
  @Tag("thorough")
  void aFirstClientIsServedAndBackupsFailAtOnce(@TempDir Path directory) throws Exception {
    Certificates certificates = new Certificates();
    certificates.issueOperator(directory.resolve("client.p12"), "secret");
    certificates.issue("n1", directory.resolve("tls"));
    assertThat(ThreadLimit.run(StarvedServerTest.class, "-Ddirectory=" + directory))
        .doesNotContain("Exception in thread");
    assertThat(directory.resolve("local.backup")).doesNotExist();
  }

  @Test
  void aServerWithoutClientsAnswersItsFirstOperator(@TempDir Path directory) throws Exception {
    assertThat(ThreadLimit.run(WithoutClients.class, "-Ddirectory=" + directory))
        .doesNotContain("Exception in thread");
  }

  static final class WithoutClients {
    private WithoutClients() {}

    public static void main(String[] arguments) throws Exception {
      var transport = NettyTransport.builder("test", SELF).listen("127.0.0.1:0").build();
      try (Structures server = Structures.builder()
              .start(node -> node.transport(transport)
                  .dataDirectory(Path.of(System.getProperty("directory")))
                  .config(Steady.ALONE)
                  .openAdministration(true)
                  .bootstrap(List.of(SELF)));
          var operator = RaftClient.builder("test", Codec.utf8(), Codec.utf8())
              .servers("127.0.0.1:" + transport.localAddress().getPort())
              .build()) {
        long fence = server.leasedLock("job").acquire().getFence();
        ThreadLimit.reach();

        assertThat(ToolClient.of(operator).releaseLock("job", fence).join()).isTrue();
      }
    }
  }

  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(System.getProperty("directory"));
    Tls tls = Tls.mutual(directory.resolve("tls"));
    var transport =
        NettyTransport.builder("test", SELF).listen("127.0.0.1:0").tls(tls).build();
    try (Structures server = Structures.builder()
        .clients()
        .start(node -> node.transport(transport)
            .dataDirectory(directory.resolve("data"))
            .config(Steady.ALONE)
            .bootstrap(List.of(SELF)))) {
      Tls ofClient = Tls.keyStore(directory.resolve("client.p12"), directory.resolve("tls/ca.crt"))
          .password("secret".toCharArray());
      String address = "localhost:" + transport.localAddress().getPort();
      try (var operator = RaftClient.builder("test", Codec.utf8(), Codec.utf8())
              .servers(address)
              .build();
          Structures remote = RemoteStructures.connect(
              "test",
              client -> client
                  .servers(address)
                  .tls(ofClient)
                  .timeout(Await.LIMIT)
                  .shareThreadWith(operator))) {
        // A pool that lacks a thread would fail only later, at a refresh of the certificates.
        assertThat(threadsNamed("-tls")).isEqualTo(4);
        assertThat(threadsNamed("-resolver")).isOne();
        ThreadLimit.reach();

        assertThatThrownBy(operator.backup(directory.resolve("remote.backup"))::join)
            .hasCauseInstanceOf(OutOfMemoryError.class);
        remote.map("m").set("k", "v");
        assertThatThrownBy(server.node().backup(directory.resolve("local.backup"))::join)
            .hasCauseInstanceOf(OutOfMemoryError.class);
        remote.map("m").set("k", "later");
        server.node().snapshot().join();
        assertThat(remote.map("m").get("k")).isEqualTo("later");
      }
    }
  }

  private static long threadsNamed(String part) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().contains(part))
        .count();
  }
}
