// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.client.OneServerClient;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates that expire while their connections are open. TLS knows only the real clock. */
@Tag("thorough")
class PeerExpiryTest {
  private final Authority authority = new Authority();
  private final Instant end = Instant.now().plusSeconds(25);
  private final List<AutoCloseable> opened = new ArrayList<>();

  @TempDir
  private Path root;

  PeerExpiryTest() throws Exception {}

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : opened) {
      one.close();
    }
  }

  @Test
  @DisplayName(
      "an expiry is reported unless it was renewed, and closes connections only on request")
  void expires() throws Exception {
    TlsServers expired = start("expired", tls -> tls);
    TlsServers renewed = start("renewed", tls -> tls);
    TlsServers strict = start("strict", Tls::closeExpired);
    TlsServers strictRenewed = start("both", Tls::closeExpired);
    authority.issue(root.resolve("renewed/b"), "b");
    authority.issue(root.resolve("both/b"), "b");
    issueShortLived(root.resolve("client"), "quorate:client");
    OneServerClient tolerated = client(renewed);
    OneServerClient closed = client(strict);
    OneServerClient late = client(renewed);
    ask(tolerated);
    ask(closed);

    Await.until(
        expired::problems,
        () -> expired
            .problems()
            .contains("a refuses the certificate of b (the certificate has expired"));
    expired.assertFirstConnectionsWork();
    renewed.assertFirstConnectionsWork();
    ask(tolerated);
    assertThat(renewed.problems()).isEmpty();
    assertThatThrownBy(() -> ask(late))
        .hasMessageContaining("tls.crt expired at")
        .hasMessageNotContaining("proxy");

    Await.until(() -> strict.events("disconnected") == 2);
    Await.until(() -> String.valueOf(catchThrowable(() -> ask(closed))).contains("expired at"));
    Await.until(() -> strictRenewed.events("connected") == 4);
    assertThat(strictRenewed.problems()).isEmpty();
  }

  private TlsServers start(String name, UnaryOperator<Tls> settings) throws Exception {
    Path directory = root.resolve(name);
    authority.issue(directory.resolve("a"), "a");
    issueShortLived(directory.resolve("b"), "b");
    TlsServers servers = new TlsServers(directory, List.of("a", "b"), settings);
    opened.add(servers);
    assertThat(servers.connect()).isTrue();
    return servers;
  }

  private void issueShortLived(Path directory, String name) throws Exception {
    authority.write(
        directory, authority.certificate(Authority.builder("any", 1).notAfter(end), name));
  }

  private OneServerClient client(TlsServers servers) {
    OneServerClient client = new OneServerClient(
        Untimed.settings(
            "cluster", settings -> settings.tls = Authority.filesIn(root.resolve("client"))),
        RawEnd.addressOf(servers.all.get(0).transport()));
    opened.add(client);
    return client;
  }

  private static void ask(OneServerClient client) {
    assertThat(client.request(Bytes.utf8("x"), Await.LIMIT).join().toUtf8()).endsWith("x");
  }
}
