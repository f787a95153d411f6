// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftPropertiesTest {
  private static final String FILE = """
      id = n1
      # A comment may contain C:\\data # and more.
      cluster = Größe
      seeds = n1=Alpha:7100, \\
              n2=beta:7100
      heartbeatInterval = 20ms
      electionTimeout: 500 ms
      quorate.snapshots.every-bytes = "64MiB"
      snapshots.designated = n2, n1
      TRANSPORT_OUTGOING_BYTES = 1MiB, 16MiB
      """;

  @TempDir
  Path directory;

  private RaftProperties load(byte[] content) throws IOException {
    return RaftProperties.load(Files.write(directory.resolve("quorate.properties"), content));
  }

  @Test
  @DisplayName("the wait after a restart is a duration, 0 or forever")
  void restartWait() throws IOException {
    for (var wait : Map.of(
            "2m", Duration.ofMinutes(2),
            "0", Duration.ZERO,
            "Forever", ChronoUnit.FOREVER.getDuration())
        .entrySet()) {
      byte[] file = (FILE + "restartWait = " + wait.getKey()).getBytes(UTF_8);
      assertThat(load(file).config().restartWait()).contains(wait.getValue());
    }
  }

  @Test
  @DisplayName("a value in another encoding than UTF-8 is refused with its line")
  void refusesOtherEncodings() {
    assertThatThrownBy(() -> load(FILE.getBytes(ISO_8859_1)))
        .hasMessageContaining("line 3 is not text in UTF-8");
    for (String text : List.of("\uFEFF" + FILE, FILE, "# a comment\n" + FILE)) {
      assertThatThrownBy(() -> load(text.getBytes(UTF_16LE)))
          .hasMessageContaining("is not text in UTF-8");
    }
  }

  @Test
  @DisplayName(
      "a file means the same with a byte order mark, and with any line ends and order of settings")
  void readsFiles() throws IOException {
    String windows = "\uFEFF" + FILE.replace("\n", " \r\n");
    for (byte[] content : List.of(
        FILE.getBytes(UTF_8),
        FILE.replace("\n", "\r").getBytes(UTF_8),
        ("# Größe\n" + FILE.replace("Größe", "Gr\\u00f6\\u00dfe")).getBytes(ISO_8859_1),
        windows.getBytes(UTF_8))) {
      RaftProperties properties = load(content);
      RaftConfig config = properties.config();
      NetworkSettings network = properties.transport().settings();

      assertThat(config.electionTimeout()).isEqualTo(Duration.ofMillis(500));
      assertThat(config.heartbeatInterval()).isEqualTo(Duration.ofMillis(20));
      assertThat(config.snapshots().everyBytes()).isEqualTo(64 << 20);
      assertThat(config.snapshots().designated()).containsExactly(NodeId.of("n2"), NodeId.of("n1"));
      assertThat(network.clusterId()).isEqualTo("Größe");
      assertThat(network.listenAddress()).hasToString("alpha:7100");
      assertThat(network.highOutgoingBytes()).isEqualTo(16 << 20);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "electionTimout=1s|did you mean electionTimeout?",
        "listen=a:1|did you mean transport.listen?",
        "snapshot.keep=1|did you mean snapshots.keep?",
        "transport.seeds=a=a:1|did you mean seeds?",
        "dataDir=x|did you mean dataDirectory?",
        "hedgeAfter=20ms|is a setting of clients: call hedgeAfter on RaftClient.Builder",
        "quorate.client.hedge-after=20ms|call hedgeAfter on RaftClient.Builder",
        "transport.hedgeAfter=20ms|call hedgeAfter on RaftClient.Builder",
        "shareThreadWith=a|call shareThreadWith on RaftClient.Builder",
        "operator=a|call operator on RaftClient.Builder",
        "client.maxInFlightBytes=64MiB|clients take theirs from RaftClient.Builder",
        "quorate.clients.request-timeout=5s|clients take theirs from RaftClient.Builder",
        "CLIENT_REQUEST_TIMEOUT=5s|clients take theirs from RaftClient.Builder",
        "client.tls=a|clients take theirs from RaftClient.Builder",
        "CLIENT_TLS=a|clients take theirs from RaftClient.Builder",
        "client.retries=true|clients take theirs from RaftClient.Builder",
        "client.group=7|clients take theirs from RaftClient.Builder",
        "client.servers=a|clients take theirs from RaftClient.Builder",
        "client.timeout=5s|clients take theirs from RaftClient.Builder",
        "clients=a|did you mean transport.clients?",
        "client=a|did you mean transport.clients?",
        "clientAuthoritis=a|did you mean transport.tls.clientAuthorities?",
        "clientAuthorities=ca.crt|did you mean transport.tls.clientAuthorities?",
        "colour=red|configuration.md lists the names",
        "electionTimeout=500|electionTimeout: \"500\" has no unit",
        "leaseReads=ture|is neither true nor false",
        "maxCommandBytes=4GiB|is too large",
        "transport.maxConnections=5|transport.maxConnections: 5 connections",
        "heartbeatInterval=2s|must be shorter than electionTimeout",
        "transport.tls.password=x|TLS needs transport.tls.certificate",
        "transport.tls.keyStore=a|TLS needs transport.tls.authorities",
        "transport.tls.keyStore=a/ntransport.tls.key=b|are both set",
        "seeds=|seeds: the value is missing",
        "id=a/nquorate.ID=b|id is set twice",
        "dataDirectory=C:\\temp|line 1 has a single backslash",
        "id=a/ndataDirectory=/data # big|line 2 has a comment",
        "dataDirectory=~/data|write the full path",
        "dataDirectory=/data/$HOSTNAME|write the full path",
        "dataDirectory=file:/data|is a URL",
        "dataDirectory=/data ; big|a comment behind the path",
        "transport.tls=classpath:tls|transport.tls: \"classpath:tls\" is a URL"
      })
  @DisplayName("a mistake is refused at once, with the file and the cause")
  void namesMistakes(String lines, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> load(lines.replace("/n", "\n").getBytes(UTF_8)))
        .withMessageContainingAll("quorate.properties: ", cause);
  }

  @Test
  @DisplayName("a doubtful directory works only if it has a server's data, or if its # is escaped")
  void doubtfulDirectory() throws IOException {
    Path odd = Files.createDirectory(directory.resolve("orders # the volume"));
    Map<String, Object> settings =
        Map.of("id", "n1", "cluster", "c", "seeds", "n1=" + FreePorts.next(), "dataDirectory", odd);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> RaftProperties.of(settings))
        .withMessageContainingAll("dataDirectory: ", "a comment");

    String escaped = "id=n1\ncluster=c\nseeds=n1=" + FreePorts.next() + "\ndataDirectory="
        + directory.resolve("orders \\#1");
    load(escaped.getBytes(UTF_8)).applyTo(RaftServer.builder()).start().close();
    Files.delete(odd);
    Files.move(directory.resolve("orders #1"), odd);
    RaftProperties.of(settings).applyTo(RaftServer.builder()).start().close();
  }

  @Test
  @DisplayName("the defaults of a Properties count, and only the transport needs an id")
  void readsMaps() {
    Properties defaults = new Properties();
    defaults.setProperty("snapshots.keep", "3");
    Properties given = new Properties(defaults);
    given.put("leaseReads", true);
    RaftProperties properties = RaftProperties.of(given);

    assertThat(properties.config().snapshots().keep()).isEqualTo(3);
    assertThat(properties.config().leaseReads()).isTrue();
    assertThatIllegalArgumentException()
        .isThrownBy(properties::transport)
        .withMessageContaining("cluster is missing");
  }

  @Test
  @DisplayName(
      "the settings of TLS combine, and the directory supplies the files that are not named")
  void readsTls() throws IOException {
    RaftProperties properties = load((FILE + """
        transport.tls = tls
        transport.tls.key-store = n1.p12
        transport.tls.password = one
        transport.tls.keyPassword = two
        transport.tls.passwordFile = more
        transport.tls.clientAuthorities = clients.crt
        transport.tls.allowPlain = true
        transport.tls.closeExpired = true
        """).getBytes(UTF_8));
    Tls expected = Tls.keyStore(Path.of("n1.p12"), Path.of("tls", "ca.crt"))
        .password("one".toCharArray())
        .password("two".toCharArray())
        .passwordFile(Path.of("more"))
        .clientAuthorities(Path.of("clients.crt"))
        .allowPlain()
        .closeExpired();

    assertThat(properties.transport().settings().tls()).isEqualTo(expected.files());
  }

  @Test
  @DisplayName("properties are enough to start a node, or a server")
  void starts() throws IOException {
    RaftProperties properties = RaftProperties.of(Map.of(
        "id", "n1", "cluster", "c", "seeds", "n1=" + FreePorts.next(), "dataDirectory", directory));

    properties
        .applyTo(RaftNode.witness())
        .seeds(Map.of(NodeId.of("n2"), FreePorts.next().toString()))
        .start()
        .close();
    properties.applyTo(RaftServer.builder()).start().close();

    assertThat(directory.resolve("node")).hasContent("n1");
  }
}
