// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.spring.BeansTest.Ticker;
import io.quorate.spring.MockedBeansTest.Cleanup;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Applications that are the clients of another one. */
class ClientModeTest {
  @RegisterExtension
  final Fleet fleet = new Fleet();

  private static final List<Class<?>> JOBS = List.of(Ticker.class, Hourly.class);

  static class Hourly {
    @Bean
    Cleanup cleanup() {
      return new Cleanup();
    }
  }

  private static int ticks(ApplicationContext application) {
    return application.getBean(Ticker.class).ticks();
  }

  private static int runs(ApplicationContext application) {
    return application.getBean(Cleanup.class).runs();
  }

  private static String health(ApplicationContext application) {
    return application
        .getBean("quorateHealthIndicator", HealthIndicator.class)
        .health()
        .toString();
  }

  @Test
  @Tag("slow")
  void eachApplicationHasItsOwnLeaderAndRecords() throws IOException {
    var server = fleet.server(JOBS, "spring.application.name=shop");
    Structures structures = server.getBean(Structures.class);
    fleet.client(List.of()); // It has no job, so it must not lead.
    fleet.client(List.of(Hourly.class)); // Nor must this one, which has no scheduling.
    var first = fleet.client(JOBS);
    Await.until(() -> runs(first) == 1);
    var second = fleet.client(JOBS);
    var other = fleet.client(JOBS, "spring.application.name=mail");
    Await.until(() -> runs(other) == 1 && runs(server) == 1);
    Await.until(() ->
        structures.election("quorate.scheduled.shop").getHolder().orElseThrow().waiters() == 1);
    assertThat(ticks(second)).isZero();

    first.close();
    Await.until(() -> ticks(second) > 120); // The same thread polls the record every 100 ticks.
    assertThat(runs(second)).isZero();
    for (String map :
        List.of("quorate.scheduled", "quorate.scheduled.shop", "quorate.scheduled.mail")) {
      assertThat(structures.map(map).keys("", 10)).containsExactly("cleanup.run");
    }
  }

  @Test
  @Tag("slow")
  void aClientRunsJobsAndIsHealthyOnlyWhileTheClusterAnswers() throws IOException {
    var client = fleet.client(JOBS, "quorate.structures.lease=1s", "quorate.development=false");
    assertThat(client.getBeansOfType(RaftServer.class)).isEmpty();
    for (int outage = 0; outage < 2; outage++) {
      Await.until(() -> health(client).startsWith("OUT_OF_SERVICE") && isSkipped(client));
      assertThat(runs(client)).isEqualTo(outage);
      var server = fleet.server(List.of());
      Await.until(() -> health(client).startsWith("UP") && !isSkipped(client) && runs(client) == 1);
      if (outage == 0) {
        server.close();
      }
    }
  }

  private static boolean isSkipped(ApplicationContext client) {
    int before = ticks(client);
    client.getBean(Ticker.class).tick();
    return ticks(client) == before;
  }

  @Component("unscheduled")
  static class Unscheduled {
    @LeaderOnly
    void run() {}
  }

  static class OwnStructures {
    @Bean
    Structures structures(Environment environment) {
      return RemoteStructures.connect(
          "test",
          client -> client
              .servers(environment.getRequiredProperty(ClientMode.SERVERS))
              .group(1));
    }
  }

  @Test
  @Tag("slow")
  void aClientCampaignsForALazyBeanWithItsOwnStructures() throws IOException {
    var election =
        fleet.server(List.of()).getBean(Structures.class).election("quorate.scheduled.shop");
    var client = fleet.client(
        List.of(OwnStructures.class, Unscheduled.class), "spring.main.lazy-initialization=true");
    Await.until(() -> election.getLeader().isPresent());
    assertThat(client.getBeanFactory().containsSingleton("unscheduled")).isFalse();
    assertThat(client.getBeanNamesForType(Structures.class)).containsExactly("structures");
  }

  @Test
  @Tag("slow")
  void theHealthOfAClientNamesServersThatHaveLostTheirVolumes(@TempDir Path empty)
      throws IOException {
    var server = fleet.server(List.of());
    var client =
        fleet.client(List.of(), "quorate.structures.lease=1s", "quorate.request-timeout=2s");
    Await.until(() -> health(client).startsWith("UP"));
    server.close();

    server = fleet.server(List.of(), "quorate.data-directory=" + empty);
    Await.until(
        () -> health(client).matches("(?s)OUT_OF_SERVICE.*is \\w{32}, not \\w{32}.*volumes.*"));
    server.close();

    fleet.server(List.of());
    Await.until(() -> health(client).startsWith("UP"));
  }

  @Test
  @Tag("slow")
  void aServerRefusesClientsByDefault() throws IOException {
    fleet.server(List.of(), "quorate.structures.clients=");
    var client = fleet.client(List.of(), "spring.application.name=");
    assertThatThrownBy(client.getBean(Structures.class).counter("c")::incrementAndGet)
        .hasMessageContaining("does not serve clients");
    assertThat(health(client)).contains("OUT_OF_SERVICE", "quorate.structures.clients=true");
  }

  @Test
  @Tag("slow")
  void aServerWarnsOfClientsWithoutTls() throws IOException {
    var settings =
        new StarterSettings(Applications.environment(Map.of("QUORATE_STRUCTURES_CLIENTS", "true")));
    try (RaftServer server = Servers.forTraining(settings)) {
      assertThat(Warnings.during(
              QuorateAutoConfiguration.class,
              () -> assertDoesNotThrow(() -> new QuorateAutoConfiguration()
                  .quorateStructures(server, settings)
                  .close())))
          .singleElement()
          .asString()
          .contains("quorate.structures.clients", "WITHOUT TLS");
    }
  }

  @Test
  @Tag("slow")
  void aClientUsesTlsFromFilesOrFromABundle(@TempDir Path directory) throws Exception {
    X509Bundle authority = new CertificateBuilder()
        .subject("CN=ca")
        .setIsCertificateAuthority(true)
        .buildSelfSigned();
    Path server =
        issue(directory.resolve("n1"), new CertificateBuilder().addSanDnsName("n1"), authority);
    Path own = issue(
        directory.resolve("client"),
        new CertificateBuilder().addSanUriName("quorate:client"),
        authority);
    fleet.server(List.of(), "quorate.transport.tls=" + server);
    var withFiles = fleet.client(List.of(), "quorate.transport.tls=" + own);
    var withBundle = fleet.client(
        List.of(),
        "quorate.ssl.bundle=raft",
        "spring.ssl.bundle.pem.raft.keystore.certificate=" + own.resolve("tls.crt"),
        "spring.ssl.bundle.pem.raft.keystore.private-key=" + own.resolve("tls.key"),
        "spring.ssl.bundle.pem.raft.truststore.certificate=" + own.resolve("ca.crt"));
    assertThat(withFiles.getBean(Structures.class).counter("c").incrementAndGet())
        .isEqualTo(1);
    assertThat(withBundle.getBean(Structures.class).counter("c").incrementAndGet())
        .isEqualTo(2);
  }

  private static Path issue(Path directory, CertificateBuilder names, X509Bundle authority)
      throws Exception {
    X509Bundle own = names.subject("CN=" + directory.getFileName()).buildIssuedBy(authority);
    Files.createDirectory(directory);
    Files.writeString(directory.resolve("tls.crt"), own.getCertificatePEM());
    Files.writeString(directory.resolve("tls.key"), own.getPrivateKeyPEM());
    Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
    return directory;
  }
}
