// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.cli.Quorate;
import io.quorate.examples.promise.Output;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The program {@code quorate} against a server with TLS. Its timeout never passes. */
@Isolated("replaces the standard streams")
@Timeout(60)
@Tag("slow")
class OperatorCertificateTest {
  private final String address = LoopbackPorts.reserveAddress();

  @Test
  void usesAKeyStoreAndDoesNotWaitAfterARefusal(@TempDir Path directory) throws Exception {
    Certificates certificates = new Certificates();
    certificates.issueBelowIntermediate("n1", directory.resolve("tls"));
    certificates.issueOperator(directory.resolve("own.p12"), "secret");
    new Certificates().issueOperator(directory.resolve("foreign.p12"), "secret");
    String password =
        "--tls-password-file=" + Files.writeString(directory.resolve("password"), "secret\r\n");
    String ca = "--tls-ca=" + directory.resolve("tls/ca.crt");
    NodeId self = NodeId.of("n1");
    try (var node = RaftNode.<Long, Long>builder(entry -> entry.command(), Codec.int64())
        .transport(NettyTransport.builder("seats", self)
            .listen(address)
            .tls(Tls.mutual(directory.resolve("tls")))
            .build())
        .dataDirectory(directory.resolve("data"))
        .bootstrap(Map.of(self, address))
        .start()) {
      node.propose(1L).join();

      Output listed = list("--tls=" + directory.resolve("own.p12"), ca, password);
      assertThat(listed.out()).contains("n1");
      assertThat(listed.err()).contains("Warning: The certificate of this client expires in");
      assertThat(listed.code()).isZero();
      assertThat(list("--tls=" + directory.resolve("foreign.p12"), ca, password).code())
          .isEqualTo(1);
      String clients = "--tls-client-ca=" + directory.resolve("tls/clients.crt");
      assertThat(list("--tls=" + directory.resolve("own.p12"), ca, password, clients)
              .code())
          .as("a CA for clients makes no server")
          .isEqualTo(1);
      assertThat(list().err()).contains("TLS");
      String own = "--tls=" + directory.resolve("own.p12");
      assertThat(list(own, ca).err()).contains("add --tls-password-file");
      assertThat(list("--tls=" + withoutAuthorities(directory.resolve("own.p12")), password)
              .err())
          .contains("with --tls-ca");
    }
  }

  private static Path withoutAuthorities(Path file) throws Exception {
    KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
    for (String alias : Collections.list(store.aliases())) {
      if (store.isCertificateEntry(alias)) {
        store.deleteEntry(alias);
      }
    }
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "secret".toCharArray());
    }
    return file;
  }

  private Output list(String... options) {
    Stream<String> words =
        Stream.of("member", "list", "--cluster=seats", "--server=" + address, "--timeout=1h");
    return Output.of(
        () -> Quorate.run(Stream.concat(words, Stream.of(options)).toArray(String[]::new)));
  }
}
