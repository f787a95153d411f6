// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.RaftRole;
import io.quorate.spring.Applications.Add;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.Applications.Command;
import io.quorate.spring.Applications.Sum;
import io.quorate.spring.BeansTest.Ticker;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/** Three applications in one process. */
@Tag("slow")
class ClusterTest {
  @RegisterExtension
  final Applications applications = new Applications();

  private final List<String> addresses =
      Stream.generate(LoopbackPorts::reserveAddress).limit(3).toList();
  private Path directory;

  @BeforeEach
  void useDirectory(@TempDir Path temporary) {
    directory = temporary;
  }

  private ConfigurableApplicationContext start(int n, List<Class<?>> beans, String... further) {
    List<String> properties = new ArrayList<>(List.of(
        "quorate.id=n" + n,
        "quorate.cluster=test",
        "quorate.seeds=n0=%s,n1=%s,n2=%s".formatted(addresses.toArray()),
        "quorate.data-directory=" + directory.resolve("n" + n)));
    properties.addAll(List.of(further));
    return applications.start(beans, properties.toArray(String[]::new));
  }

  private static int ticks(ConfigurableApplicationContext application) {
    return application.getBean(Ticker.class).ticks();
  }

  @Test
  @Tag("thorough")
  void aShutdownHandsTheLeadershipAndTheScheduleOver() {
    List<ConfigurableApplicationContext> all = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      // Without election timers, only a transfer can give the survivors a leader.
      all.add(start(
          n,
          List.of(Adder.class, Ticker.class),
          "quorate.structures.enabled=false",
          "quorate.election-timers=false",
          "quorate.election-timeout=10s",
          "quorate.heartbeat-interval=50ms"));
    }
    var availability = all.get(0).getBean(ApplicationAvailability.class);
    assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);
    assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);

    List<RaftNode<Command, Sum>> nodes =
        new ArrayList<>(all.stream().map(Applications::node).toList());
    int leader = nodes.indexOf(Steady.settle(nodes));
    Await.until(() -> availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
    ConfigurableApplicationContext leading = all.remove(leader);
    Await.until(() -> ticks(leading) >= 10);
    assertThat(all).allMatch(follower -> ticks(follower) == 0);

    nodes.remove(leader);
    leading.close();
    Await.until(() -> all.stream().anyMatch(next -> ticks(next) > 0));
    assertThat(nodes).anyMatch(node -> node.status().role() == RaftRole.LEADER);
    assertThat(nodes.get(0).propose(new Add(1)).join().result()).isEqualTo(new Sum(1));
    Steady.close(nodes);
  }

  @Test
  void sharesALockOverTlsFromBundles() throws Exception {
    X509Bundle authority = authority();
    List<ConfigurableApplicationContext> all = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      X509Bundle own = certificate("n" + n).addSanDnsName("n" + n).buildIssuedBy(authority);
      all.add(start(
          n,
          List.of(Ticker.class),
          "quorate.election-timeout=300ms",
          "quorate.ssl.bundle=raft",
          "spring.ssl.bundle.pem.raft.keystore.certificate=" + file(own.getCertificatePEM()),
          "spring.ssl.bundle.pem.raft.keystore.private-key=" + file(own.getPrivateKeyPEM()),
          "spring.ssl.bundle.pem.raft.truststore.certificate="
              + file(authority.getCertificatePEM())));
    }
    var lock = all.get(0).getBean(Structures.class).lock("report");
    assertThat(lock.lockAndGetFence()).isPositive();
    assertThat(all.get(1).getBean(Structures.class).lock("report").tryLock()).isFalse();
    lock.unlock();
    Await.until(() -> all.stream().anyMatch(one -> ticks(one) > 0));

    // After a renewal of its bundle, a server has a certificate of another authority.
    X509Bundle next = authority();
    X509Bundle renewed = certificate("n0").addSanDnsName("n0").buildIssuedBy(next);
    X509Bundle client = certificate("c").addSanUriName("quorate:client").buildIssuedBy(next);
    Tls tls = Tls.mutual(
        file(client.getCertificatePEM()),
        file(client.getPrivateKeyPEM()),
        file(next.getCertificatePEM()));
    assertThat(answers(tls)).isFalse();
    // The system may have removed old temporary files by then.
    Path temporary = all.get(0).getBean(TemporaryDirectory.class).path();
    FileSystemUtils.deleteRecursively(temporary);
    Await.until(() -> Files.exists(temporary.resolve("copy-of-ssl-bundle-raft.p12")));
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    trusted.setCertificateEntry("ca", next.getCertificate());
    all.get(0)
        .getBean(SslBundleRegistry.class)
        .updateBundle(
            "raft",
            SslBundle.of(
                SslStoreBundle.of(renewed.toKeyStore("secret".toCharArray()), "secret", trusted)));
    Await.until(() -> answers(tls));
  }

  private boolean answers(Tls tls) throws Exception {
    try (var client = RaftClient.builder("test", Codec.bytes(), Codec.bytes())
        .servers(addresses.get(0))
        .group(QuorateAutoConfiguration.STRUCTURES_GROUP)
        .timeout(Duration.ofMillis(500))
        .tls(tls)
        .build()) {
      return !client.reports().exceptionally(failure -> List.of()).join().isEmpty();
    }
  }

  @Test
  void startsWithFurtherSettingsOfTlsBesideABundle() throws Exception {
    X509Bundle authority = authority();
    X509Bundle own = certificate("n0").addSanDnsName("n0").buildIssuedBy(authority);
    var application = start(
        0,
        List.of(),
        "quorate.transport.tls.allow-plain=true",
        "quorate.transport.tls.client-authorities=" + file(authority().getCertificatePEM()),
        "quorate.ssl.bundle=raft",
        "spring.ssl.bundle.pem.raft.keystore.certificate=" + file(own.getCertificatePEM()),
        "spring.ssl.bundle.pem.raft.keystore.private-key=" + file(own.getPrivateKeyPEM()),
        "spring.ssl.bundle.pem.raft.truststore.certificate=" + file(authority.getCertificatePEM()));
    assertThat(application.getBean(Structures.class)).isNotNull();
  }

  @Test
  void refusesABundleWithoutATrustStore() throws Exception {
    X509Bundle own = authority();
    String[] properties = {
      "quorate.ssl.bundle=raft",
      "spring.ssl.bundle.pem.raft.keystore.certificate=" + file(own.getCertificatePEM()),
      "spring.ssl.bundle.pem.raft.keystore.private-key=" + file(own.getPrivateKeyPEM())
    };
    assertThatThrownBy(() -> start(0, List.of(), properties))
        .hasStackTraceContaining("has no truststore");
  }

  private Path file(String pem) throws Exception {
    return Files.writeString(Files.createTempFile(directory, "", ".pem"), pem);
  }

  private static X509Bundle authority() throws Exception {
    return certificate("authority").setIsCertificateAuthority(true).buildSelfSigned();
  }

  private static CertificateBuilder certificate(String name) {
    return new CertificateBuilder().subject("CN=" + name);
  }
}
