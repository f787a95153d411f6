// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.RaftServer;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.BeansTest.Ticker;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** The properties of a client, and the mistakes that stop its start. */
class ClientSettingsTest {
  @RegisterExtension
  final Fleet fleet = new Fleet();

  private static ConfigurableEnvironment environment(String properties) {
    ConfigurableEnvironment environment = Applications.environment(Map.of());
    environment.getPropertySources().addFirst(new MapPropertySource("file", parse(properties)));
    return environment;
  }

  private static Map<String, Object> parse(String properties) {
    return Stream.of(properties.split(" "))
        .map(one -> one.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  @Test
  void theServersAreATextAListOrVariables() {
    for (ConfigurableEnvironment environment : List.of(
        environment("quorate.client.servers=a:1,b:2"),
        environment("quorate.client.servers[0]=a:1 quorate.client.servers[1]=b:2"),
        Applications.environment(Map.of("QUORATE_CLIENT_SERVERS", "a:1, b:2")),
        Applications.environment(
            parse("QUORATE_CLIENT_SERVERS_0=a:1 QUORATE_CLIENT_SERVERS_1=b:2")))) {
      assertThat(ClientMode.isOn(environment)).isTrue();
      assertThat(new StarterSettings(environment).servers).containsExactly("a:1", "b:2");
    }
    assertThat(ClientMode.isOn(environment("quorate.client.servers=${ONLY_IN_PRODUCTION}")))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "quorate.client.servers, a:1, quorate.id, n1",
    "quorate.client.servers, a:1, quorate.seeds, n1=a:1",
    "quorate.client.servers, a:1, quorate.data-directory, data",
    "quorate.client.servers, a:1, quorate.transport.listen, a:1",
    "quorate.client.servers, a:1, quorate.structures.clients, true",
    "quorate.client.servers, a:1, quorate.structures.enabled, off",
    "quorate.structures.clients, true, quorate.structures.enabled, false"
  })
  void aContradictionNamesBothProperties(
      String one, String value, String other, String otherValue) {
    assertThatThrownBy(() ->
            new StarterSettings(environment(one + "=" + value + " " + other + "=" + otherValue)))
        .hasMessageContainingAll(one, "contradicts", other);
  }

  @Test
  void aClientNeedsTheNameOfTheCluster() {
    assertThatThrownBy(new StarterSettings(environment("quorate.client.servers=a:1"))::cluster)
        .hasMessageContainingAll("quorate.client.servers", "Set quorate.cluster");
  }

  @ParameterizedTest
  @CsvSource({
    "quorate.id=n1, false",
    "quorate.ssl.bundle=raft, true",
    "quorate.transport.tls=certificates, true",
    "quorate.ssl.bundle=raft quorate.transport.tls.allow-plain=true, false"
  })
  void onlyTlsWithoutExceptionsProtectsAServer(String properties, boolean isProtected) {
    assertThat(new StarterSettings(environment(properties)).demandsTls()).isEqualTo(isProtected);
  }

  @ParameterizedTest
  @CsvSource({
    "spring.application.name=, needs spring.application.name",
    "quorate.client.servers=, 'For a client of other servers, set quorate.client.servers'",
    "quorate.client.servers=n1=127.0.0.1:1, without ids",
    "quorate.request-timout=1s, request-timout"
  })
  void aMistakeStopsTheStart(String property, String message) {
    assertThatThrownBy(() -> fleet.client(List.of(Ticker.class), property))
        .hasStackTraceContaining(message);
  }

  @Test
  void aClientHasNoStateMachine() {
    assertThatThrownBy(() -> fleet.client(List.of(Adder.class)))
        .hasStackTraceContaining("quorate.client.servers contradicts the StateMachine bean");
  }

  static class Embedded {
    @Bean
    RaftServer server(StarterSettings settings) throws IOException {
      return Servers.forTraining(settings);
    }

    @Bean
    Structures structures(RaftServer server) throws IOException {
      return Structures.start(server, 1);
    }
  }

  @Test
  void aClientDoesNotElectInStructuresOfItsOwnServer() {
    assertThatThrownBy(() -> fleet.client(List.of(Embedded.class, Ticker.class)))
        .hasStackTraceContaining("quorate.client.servers contradicts a Structures bean");
  }

  @Test
  void aClientDoesNotLockInStructuresOfItsOwnServer() {
    assertThatThrownBy(() -> fleet.client(List.of(Embedded.class), "quorate.shedlock.enabled=true"))
        .hasStackTraceContaining("quorate.client.servers contradicts a Structures bean");
  }

  @Test
  void aClientWithoutSchedulingNeedsAName() {
    assertThatThrownBy(
            () -> fleet.client(List.of(ClientModeTest.Hourly.class), "spring.application.name="))
        .hasStackTraceContaining("needs spring.application.name");
  }

  @Test
  @Tag("thorough")
  void aClientWithoutSchedulingWarnsWhenItCampaigns() throws IOException {
    var guard =
        fleet.client(List.of(ClientModeTest.Hourly.class)).getBean(LeaderOnlyPostProcessor.class);
    assertThat(Warnings.during(LeaderOnly.class, () -> assertThat(guard.leads()).isFalse()))
        .anyMatch(warning -> warning.contains("@EnableScheduling"));
  }

  @Test
  void theStarterCanBeOffOnlyInAClientWithoutJobs() {
    assertThat(ImportCandidates.load(AutoConfiguration.class, null))
        .contains(DisabledClientCheck.class.getName());
    assertThatThrownBy(() ->
            fleet.client(List.of(DisabledClientCheck.class, Ticker.class), "quorate.enabled=false"))
        .hasStackTraceContaining("quorate.client.servers contradicts quorate.enabled=false");
    assertThat(fleet
            .client(List.of(DisabledClientCheck.class), "quorate.enabled=false")
            .getBeansOfType(Structures.class))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a:1 b:2", "a:1;b:2", "a:1, b:2,", "a:1\nb:2\n"})
  void theServersMayHaveAnyUsualSeparator(String text) {
    var environment = Applications.environment(Map.of("QUORATE_CLIENT_SERVERS", text));
    assertThat(new StarterSettings(environment).servers).containsExactly("a:1", "b:2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"quorate.client.server", "quorate.clients.servers", "quorate.client.hosts"})
  void aMistypedNameGetsTheRightOne(String name) {
    var settings = new StarterSettings(environment("quorate.cluster=c " + name + "=a:1"));
    assertThatThrownBy(() -> settings.ofServer(Map.of()))
        .hasMessageContainingAll(name, "quorate.client.servers")
        .hasMessageNotContaining("RaftClient");
  }

  @ParameterizedTest
  @CsvSource({
    "quorate.client.servers= quorate.cluster=, true",
    "quorate.client.servers= quorate.cluster= quorate.transport.tls=, true",
    "quorate.client.servers= quorate.cluster=c, false",
    "quorate.client.servers= quorate.cluster= quorate.id=n1, false",
    "quorate.cluster=, false"
  })
  void emptyValuesUndoAClientOnlyTogether(String properties, boolean isUndone) {
    var settings = new StarterSettings(environment("quorate.development=true " + properties));
    assertThat(settings.isDevelopment()).isEqualTo(isUndone);
    assertThat(catchThrowable(() -> settings.ofServer(Map.of())) == null).isEqualTo(isUndone);
  }
}
