// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.RaftProperties;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server without TLS allows, by default and on a trusted network. */
class TrustedNetworkTest {
  private static final NodeId N1 = NodeId.of("n1");

  private final String address = LoopbackPorts.reserveAddress();

  @TempDir
  private Path home;

  private RaftProperties properties(String words) {
    Map<String, Object> all = new HashMap<>(Map.of(
        "id", "n1", "cluster", "c", "seeds", "n1=" + address, "dataDirectory", home.resolve("d")));
    for (String word : words.split(" ", -1)) {
      all.put(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
    }
    return RaftProperties.of(all);
  }

  private static RaftNode.Builder<Long, Long> echo() {
    return RaftNode.builder((Entry<Long> entry) -> entry.command(), Codec.int64());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "transport.listen=0.0.0.0:0",
        "transport.listen=[::]:0",
        "transport.clients=0.0.0.0:0",
        "transport.listen=0.0.0.0:0 openAdministration=false",
        "transport.listen=0.0.0.0:0 openAdministration=true transport.trustedNetwork=false"
      })
  void aServerBeyondLoopbackIsRefusedBeforeItWrites(String words) {
    RaftProperties properties = properties(words);
    assertThatThrownBy(() -> properties.applyTo(echo()).start().close())
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("quorate certificates", "transport.trustedNetwork=true");
    assertThatThrownBy(() -> properties.applyTo(RaftServer.builder()).start().close())
        .hasMessageContaining("without TLS");
    try (NettyTransport alone = properties.transport().build()) {
      assertThatThrownBy(() -> alone.start(message -> {})).hasMessageContaining("without TLS");
    }
    assertThat(home).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "transport.trustedNetwork=true, true",
    "openAdministration=true, true",
    "transport.tls=tls, false",
    "transport.tls=tls transport.tls.allowPlain=true transport.trustedNetwork=true, false"
  })
  void eachExplicitChoiceAllowsIt(String words, boolean isTrusted) throws IOException {
    try (NettyTransport transport =
        properties("transport.listen=0.0.0.0:0 " + words).transport().build()) {
      transport.checkSettings();
      assertThat(transport.isOnTrustedNetwork()).isEqualTo(isTrusted);
    }
  }

  @Test
  void nullDoesNotTurnTlsOff() {
    assertThatThrownBy(() -> NettyTransport.builder("c", N1).tls(null))
        .isInstanceOf(NullPointerException.class);
    assertThatThrownBy(
            () -> RaftClient.builder("c", Codec.int64(), Codec.int64()).tls(null))
        .isInstanceOf(NullPointerException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "false, true, , false",
    "true, true, , true",
    "true, true, false, false",
    "true, false, , false",
    "false, false, true, true"
  })
  void clientsAdministerOnlyByAnExplicitChoice(
      boolean isTrusted, boolean servesClients, @Nullable Boolean isOpen, boolean administers)
      throws IOException {
    var builder = properties("transport.trustedNetwork=" + isTrusted).applyTo(echo());
    if (servesClients) {
      builder.clients(Codec.int64());
    }
    if (isOpen != null) {
      builder.openAdministration(isOpen);
    }
    try (var node = builder.config(Steady.ALONE).start();
        var client = RaftClient.builder("c", Codec.int64(), Codec.int64())
            .servers(address)
            .timeout(Await.LIMIT)
            .build()) {
      Await.until(() -> node.health().ready());
      var change = client.change(members -> members.priority(N1, 1));
      if (administers) {
        assertThat(change.join().member(N1).priority()).isEqualTo(1);
      } else {
        assertThatThrownBy(change::join).hasMessageContaining("may not administer");
      }
      assertThat(ToolClient.of(client).overview(null).join().closed().isEmpty())
          .isEqualTo(administers);
    }
  }
}
