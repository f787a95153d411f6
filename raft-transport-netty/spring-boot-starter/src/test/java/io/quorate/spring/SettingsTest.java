// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.RaftConfig;
import io.quorate.fixtures.Frozen;
import io.quorate.transport.netty.RaftProperties;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;

class SettingsTest {
  private static final Map<String, Object> CLUSTER = Map.of(
      "QUORATE_ID", "n1",
      "QUORATE_CLUSTER", "orders",
      "QUORATE_SEEDS", "n1=127.0.0.1:1",
      "QUORATE_DATA_DIRECTORY", "data");

  private static ConfigurableEnvironment environment(Map<String, Object> variables, String yaml)
      throws IOException {
    ConfigurableEnvironment environment = Applications.environment(variables);
    new YamlPropertySourceLoader()
        .load("file", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
        .forEach(environment.getPropertySources()::addLast);
    return environment;
  }

  private static RaftProperties read(Map<String, Object> variables, String yaml)
      throws IOException {
    return new StarterSettings(environment(variables, yaml)).ofServer(Map.of());
  }

  private static GivenProperties given(ConfigurableEnvironment environment) {
    return new GivenProperties(environment, environment::resolveRequiredPlaceholders);
  }

  private static Map<String, Object> clusterWith(String variable, String value) {
    Map<String, Object> variables = new HashMap<>(CLUSTER);
    variables.put(variable, value);
    return variables;
  }

  @Test
  void refusesBoot3() {
    assertThatThrownBy(() -> QuorateAutoConfiguration.checkBoot("3.5.16"))
        .hasMessageContainingAll("Spring Boot 3.5.16", "Upgrade to Spring Boot 4");
  }

  @Test
  void variablesOverrideFilesInAnySpelling() throws IOException {
    RaftConfig config =
        read(clusterWith("QUORATE_ELECTIONTIMEOUT", "700ms"), """
            limit: 3s
            quorate:
              election-timeout: 2s
              requestTimeout: ${limit}
              max_command_bytes: 1MB
              lease-reads: on
            """).config();
    assertThat(config.electionTimeout()).isEqualTo(Duration.ofMillis(700));
    assertThat(config.requestTimeout()).isEqualTo(Duration.ofSeconds(3));
    assertThat(config.maxCommandBytes()).isEqualTo(1 << 20);
    assertThat(config.leaseReads()).isTrue();
  }

  @Test
  void joinsListsAndMapsOfOneSource() throws IOException {
    String yaml = """
        quorate:
          seeds: {orders-0: "a:1", Orders-1: "b:1"}
          snapshots.designated: [n2, n1]
        """;
    assertThat(given(environment(Map.of(), yaml)).rest())
        .containsEntry("quorate.seeds", "orders-0=a:1,Orders-1=b:1")
        .containsEntry("quorate.snapshots.designated", "n2,n1");
    assertThat(given(environment(Map.of("QUORATE_SEEDS_0", "n1=c:1"), yaml)).rest())
        .containsEntry("quorate.seeds", "n1=c:1");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      quorate.seeds: {1: "a:1", 2: "b:1", 10: "c:1"} | 1=a:1,2=b:1,10=c:1
      quorate: {id: 0, seeds: {0: "a:1", 1: "b:1"}}  | 0=a:1,1=b:1
      quorate: {id: 1, seeds: ["1=a:1", "2=b:1"]}    | 1=a:1,2=b:1
      quorate: {id: n1, seeds: ["a:1", "b:1"]}       | a:1,b:1
      """)
  void tellsNumbersAsIdsFromTheIndexesOfAList(String yaml, String seeds) throws IOException {
    assertThat(given(environment(Map.of(), yaml)).rest()).containsEntry("quorate.seeds", seeds);
  }

  @ParameterizedTest
  @CsvSource({"off, false", "NO, false", "0, false", "'false ', false", "on, true", "'', true"})
  void takesSpringsSpellingsOfASwitch(String text, boolean isOn) throws IOException {
    var environment = environment(clusterWith("QUORATE_PROBES_ENABLED", text), "");
    assertThat(new StarterSettings(environment).ofServer(Map.of())).isNotNull();
    assertThat(StarterSettings.isOn(environment, StarterSettings.PROBES)).isEqualTo(isOn);
  }

  @Test
  void refusesToOverrideOnlySomeSeeds() throws IOException {
    String yaml = "quorate.seeds: {n1: 'a:1', n2: 'b:1'}";
    assertThatThrownBy(() -> given(environment(Map.of("QUORATE_SEEDS_N1", "c:1"), yaml)))
        .hasMessageContaining("lacks [n2]");
    Map<String, Object> both = Map.of("QUORATE_SEEDS_N1", "c:1", "QUORATE_SEEDS_N2", "d:1");
    assertThat(given(environment(both, yaml)).rest())
        .containsEntry("quorate.seeds", "n1=c:1,n2=d:1");
  }

  @ParameterizedTest
  @CsvSource({"quorate.id", "quorate.development", "quorate.ssl.bundle", "quorate.transport.tls"})
  void refusesASourceThatItCannotList(String hidden) {
    ConfigurableEnvironment environment = Applications.environment(Map.of());
    environment.getPropertySources().addLast(new PropertySource<Object>("secrets") {
      @Override
      public @Nullable Object getProperty(String property) {
        return property.equals(hidden) ? "false" : null;
      }
    });
    assertThatThrownBy(() -> new StarterSettings(environment))
        .hasMessageContaining(hidden + " comes from a property source that cannot be listed");
  }

  @ParameterizedTest
  @CsvSource({"other: 1", "quorate.development: true"})
  void anEmptyBundleDoesNotTurnTlsOff(String yaml) {
    assertThatThrownBy(() -> read(clusterWith("QUORATE_SSL_BUNDLE", ""), yaml))
        .hasMessageContaining("quorate.ssl.bundle is empty");
  }

  @Test
  void findsTheDataDirectoryBehindAPlaceholderWithALineEnd() throws IOException {
    var environment = environment(Map.of("VOLUME", "data\n"), "quorate.data-directory: ${VOLUME}");
    assertThat(new StarterSettings(environment).dataDirectory()).isEqualTo(Path.of("data"));
  }

  @Test
  void emptySettingsOfAClientStartNoServer() {
    assertThatThrownBy(() -> read(Map.of("QUORATE_CLIENT_SERVERS", "", "QUORATE_CLUSTER", ""), ""))
        .hasMessageContaining("cluster: the value is missing");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      quorate.probes-enabled: false                     | Write quorate.probes.enabled=false
      quorate.election-timout: 1s                       | did you mean electionTimeout?
      quorate.election-timeout: 500                     | electionTimeout
      quorate.keys.kept: 1h                             | "quorate.keys.kept" is no setting
      quorate.keys.keep: soon                           | quorate.keys.keep
      quorate.keys.max: 5                               | Set quorate.keys.keep too
      quorate.structures.enabled: flase                 | neither true nor false
      quorate.transport.listen: ${MISSING}              | MISSING
      quorate: {lease-reads: true, lease.reads: false}  | are the same setting
      quorate: {ssl.bundle: raft, transport.tls: /tls}  | are both set
      """)
  void namesAMistake(String yaml, String message) {
    assertThatThrownBy(() -> read(CLUSTER, yaml))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"QUORATE_TRANSPORT_TSL", "QUORATE_TLS", "QUORATE_TRANSPORT_PORT"})
  void refusesAVariableThatWouldHaveNoEffect(String variable) {
    assertThatThrownBy(() -> read(clusterWith(variable, "/tls"), ""))
        .hasMessageContaining("is no setting");
  }

  @ParameterizedTest
  @CsvSource({
    "QUORATE_RUN_0f3a",
    "QUORATE_RUN_123",
    "QUORATE_PORT",
    "QUORATE_PORT_7100_TCP_ADDR",
    "QUORATE_SERVICE_HOST",
    "QUORATE_0_SERVICE_HOST",
    "QUORATE_0_PORT",
    "QUORATE_WEB_SERVICE_PORT_HTTP"
  })
  void ignoresVariablesOfTheCommandLineAndOfKubernetes(String variable) throws IOException {
    assertThat(read(clusterWith(variable, "tcp://host:7100"), "quorate.transport.tls: /tls"))
        .isNotNull();
  }

  @Test
  void startsWithEachVariableThatTheCommandLineReadsOrSets() throws IOException {
    Set<String> variables = new TreeSet<>();
    Pattern name = Pattern.compile("QUORATE_[A-Z_]*[A-Z]\\b");
    try (Stream<Path> files =
        Files.walk(Frozen.REPOSITORY.resolve("raft-transport-netty/cli/src/main"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        name.matcher(Files.readString(file))
            .results()
            .forEach(found -> variables.add(found.group()));
      }
    }

    assertThat(variables).contains("QUORATE_FENCING_TOKEN", "QUORATE_CACHE");
    for (String variable : variables) {
      assertThat(read(clusterWith(variable, "x"), "quorate.transport.tls: /tls"))
          .as(variable)
          .isNotNull();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      quorate.id: n1                       | Set quorate.cluster, quorate.seeds, quorate.data-directory.
      quorate.data-directory: data         | Set quorate.id, quorate.cluster, quorate.seeds.
      quorate.transport.listen: 0.0.0.0:1  | It has only [quorate.transport.listen]
      quorate.transport.tls: /tls          | It has only [quorate.transport.tls]
      {quorate.development: off, quorate.retries: false} | --quorate.development=true
      quorate.ssl.bundle: raft             | It has only [quorate.ssl.bundle]
      quorate.development: false           | --quorate.development=true
      other: 1                             | --quorate.development=true
      """)
  void startsNoLoneServerByMistake(String yaml, String message) throws IOException {
    assertThat(new StarterSettings(environment(Map.of(), yaml)).isDevelopment()).isFalse();
    assertThatThrownBy(() -> read(Map.of(), yaml)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      other: 1
      quorate.keys.keep: 1h
      quorate.snapshots.every-entries: 10
      quorate.transport.max-connections: 10
      quorate.ssl.bundle: ""
      spring.main.cloud-platform: kubernetes
      """)
  void developsWithoutSettingsOfAServer(String yaml) throws IOException {
    var environment = environment(Map.of("QUORATE_DEVELOPMENT", "true"), yaml);
    assertThat(new StarterSettings(environment).isDevelopment()).isTrue();
  }

  private static List<JsonNode> metadata() throws IOException {
    Path file = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    List<JsonNode> properties = new ArrayList<>();
    try (InputStream in = Files.newInputStream(file)) {
      new ObjectMapper().readTree(in).get("properties").forEach(properties::add);
    }
    return properties;
  }

  @Test
  void theMetadataDescribeEverySetting() throws Exception {
    Method table =
        Class.forName("io.quorate.transport.netty.SettingTable").getDeclaredMethod("names");
    table.setAccessible(true);
    Stream<String> library = ((List<?>) table.invoke(null))
        .stream()
            .map(name ->
                "quorate." + name.toString().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT));
    Stream<String> starter = Stream.of(
        StarterSettings.ENABLED,
        StarterSettings.DEVELOPMENT,
        StarterSettings.STRUCTURES,
        StarterSettings.LEASE,
        StarterSettings.ENDS_WAITS,
        StarterSettings.PROBES,
        StarterSettings.KEEP_KEYS,
        StarterSettings.MAX_KEYS,
        StarterSettings.BUNDLE,
        StarterSettings.CLIENTS,
        StarterSettings.SHEDLOCK,
        ClientMode.SERVERS,
        "management.health.quorate.enabled");
    assertThat(metadata())
        .allMatch(property -> property.hasNonNull("type") && property.hasNonNull("description"))
        .extracting(property -> property.get("name").asText())
        .containsExactlyInAnyOrderElementsOf(Stream.concat(library, starter).toList());
  }

  @Test
  void theMetadataHaveTheDefaultsOfANode() throws IOException {
    Map<String, Object> defaults = new HashMap<>(Map.of("quorate.snapshots.adaptive", "true"));
    for (JsonNode property : metadata()) {
      String name = property.get("name").asText();
      if (property.has("defaultValue") && !name.matches("quorate\\.(keys|transport\\.tls)\\..*")) {
        defaults.put(name, property.get("defaultValue").asText());
      }
    }
    ConfigurableEnvironment environment = Applications.environment(CLUSTER);
    environment.getPropertySources().addLast(new MapPropertySource("defaults", defaults));
    assertThat(new StarterSettings(environment).ofServer(Map.of()).config())
        .hasToString(RaftConfig.DEFAULT.toString());
  }
}
