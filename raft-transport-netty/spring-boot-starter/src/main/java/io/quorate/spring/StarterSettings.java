// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.model.internal.Parse;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.RaftProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;

/** The checked properties: those of the starter, and those that go to {@link RaftProperties}. */
final class StarterSettings {

  static final String ENABLED = "quorate.enabled";
  static final String STRUCTURES = "quorate.structures.enabled";
  static final String LEASE = "quorate.structures.lease";
  static final String ENDS_WAITS = "quorate.structures.shutdown-ends-waits";
  static final String PROBES = "quorate.probes.enabled";
  static final String DEVELOPMENT = "quorate.development";
  static final String KEEP_KEYS = "quorate.keys.keep";
  static final String MAX_KEYS = "quorate.keys.max";
  static final String BUNDLE = "quorate.ssl.bundle";
  static final String CLIENTS = "quorate.structures.clients";
  static final String SHEDLOCK = "quorate.shedlock.enabled";
  static final String CLUSTER = "quorate.cluster";
  static final String TLS = "quorate.transport.tls";

  /** The spellings that Spring accepts for a boolean. */
  private static final List<String> ON = List.of("true", "on", "yes", "1");

  private static final List<String> OFF = List.of("false", "off", "no", "0");

  static final List<String> REQUIRED =
      List.of("quorate.id", CLUSTER, "quorate.seeds", "quorate.data-directory");

  /** The settings that describe a server of a cluster. All others only tune it. */
  private static final List<String> OF_A_CLUSTER = Stream.concat(
          REQUIRED.stream(),
          Stream.of("listen", "advertise", "clients", "peers", "tls")
              .map("quorate.transport."::concat))
      .toList();

  /** The settings that name what an SSL bundle contains. */
  private static final List<String> TLS_FILES = Stream.of(
          "", ".certificate", ".key", ".authorities", ".key-store", ".trust-store", ".password")
      .map(TLS::concat)
      .toList();

  /** The variables with which the command line finds its certificates. */
  private static final List<String> TLS_OF_COMMAND_LINE = Stream.of(
          "", ".ca", ".client-ca", ".password", ".password-file")
      .map("quorate.tls"::concat)
      .toList();

  final Optional<Duration> lease;
  final Optional<Duration> keepKeys;
  final Optional<Integer> maxKeys;
  final Optional<String> bundle;
  final boolean allowsClients;

  /** The addresses of the servers, if this application is their client. */
  final List<String> servers;

  /** Limits the waits for locks before a shutdown waits for the executors. */
  final Consumer<Structures> waitLimit;

  /** Whether Spring ends the JVM as soon as the beans exist, as for an archive of classes. */
  final boolean isTrainingRun = DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(
      SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));

  /** The settings of the server or the client. */
  private final GivenProperties given;

  private final boolean allowsDevelopment;

  /** An application with a server of its own has none of our settings either. */
  private volatile boolean runsForDevelopment;

  StarterSettings(Environment environment) {
    // The build of an image lacks the variables of a server, and a training run needs none.
    given = new GivenProperties(
        environment,
        isTrainingRun
            ? environment::resolvePlaceholders
            : environment::resolveRequiredPlaceholders);
    Stream.of(REQUIRED, TLS_FILES, List.of(DEVELOPMENT, BUNDLE, ClientMode.SERVERS))
        .flatMap(List::stream)
        .forEach(name -> requireListed(environment, name));
    List.of(ENABLED, STRUCTURES, PROBES).forEach(name -> takeSwitch(name, isOn(environment, name)));
    takeSwitch(SHEDLOCK, isTurnedOn(environment, SHEDLOCK));
    allowsClients = given.take(CLIENTS, StarterSettings::truth).orElse(false);
    allowsDevelopment = given.take(DEVELOPMENT, StarterSettings::truth).orElse(false);
    if (allowsDevelopment
        && given.text(ClientMode.SERVERS).filter(String::isEmpty).isPresent()) {
      // A test can undo the properties of a client only by emptying them. Other empty values stay
      // mistakes, because a variable that production lacks must not start a server for development.
      given.removeIfAllEmpty(OF_A_CLUSTER);
    }
    servers = given.take(ClientMode.SERVERS, StarterSettings::addresses).orElse(List.of());
    lease = given.take(LEASE, Parse::duration);
    waitLimit =
        given.take(ENDS_WAITS, StarterSettings::waitLimit).orElse(Structures::limitUntimedWaits);
    keepKeys = given.take(KEEP_KEYS, Parse::duration);
    maxKeys = given.take(MAX_KEYS, Integer::valueOf);
    boolean namesBundle = given.has(BUNDLE);
    bundle = given.take(BUNDLE, text -> text);
    if (namesBundle
        && bundle.isEmpty()
        && !given.hasAnyBelow(TLS)
        && !isDevelopment()
        && !isTrainingRun) {
      throw new SetupException(
          BUNDLE + " is empty.", "Name a bundle, or remove the property to run without TLS.");
    }
    if (bundle.isPresent() || given.hasAnyBelow(TLS)) {
      // Without TLS they stay a mistake, because their author may believe that they turn it on.
      TLS_OF_COMMAND_LINE.forEach(name -> given.take(name, text -> text));
    }
    if (maxKeys.isPresent() && keepKeys.isEmpty()) {
      throw new SetupException(MAX_KEYS + " has no effect alone.", "Set " + KEEP_KEYS + " too.");
    }
    if (!isOn(environment, STRUCTURES) && (isClient() || allowsClients)) {
      throw SetupException.contradiction(
          isClient() ? ClientMode.SERVERS : CLIENTS + "=true",
          STRUCTURES + "=false",
          "clients use the structures");
    }
    if (isClient()) {
      requireNoServer();
    }
  }

  /** Settings that only tune a server may stay, because profiles share them. */
  private void requireNoServer() {
    List<String> ofServer = Stream.concat(
            OF_A_CLUSTER.stream()
                .filter(name -> given.has(name) && !name.equals(CLUSTER) && !name.equals(TLS)),
            allowsClients ? Stream.of(CLIENTS + "=true") : Stream.empty())
        .toList();
    if (!ofServer.isEmpty()) {
      throw SetupException.contradiction(
          ClientMode.SERVERS, String.join(", ", ofServer), "a client runs no server");
    }
  }

  /** Refuses a property that would be missed, so that the server would run alone or without TLS. */
  private void requireListed(Environment environment, String name) {
    if (environment.containsProperty(name) && !given.has(name)) {
      throw new SetupException(
          name + " comes from a property source that cannot be listed.",
          "Give it another name there, and refer to it: " + name + "=${that.name}.");
    }
  }

  /** Checks a property that a condition reads, which accepts fewer spellings of its name. */
  private void takeSwitch(String name, boolean isOn) {
    if (given.take(name, StarterSettings::truth).orElse(isOn) != isOn) {
      throw new SetupException(
          "This spelling of " + name + " has no effect.", "Write " + name + "=" + !isOn + ".");
    }
  }

  /** Returns false if the first of these properties that has a value is off. */
  static boolean isOn(Environment environment, String... names) {
    return Stream.of(names)
        .map(name -> environment.getProperty(name, "").strip().toLowerCase(Locale.ROOT))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .map(text -> !OFF.contains(text))
        .orElse(true);
  }

  /** Returns whether a property that is off by default is on. */
  static boolean isTurnedOn(Environment environment, String name) {
    return ON.contains(environment.getProperty(name, "").strip().toLowerCase(Locale.ROOT));
  }

  boolean isClient() {
    return !servers.isEmpty();
  }

  /** Returns the name of the cluster of a client. */
  String cluster() {
    return given
        .text(CLUSTER)
        .orElseThrow(() -> new SetupException(
            ClientMode.SERVERS + " needs the name of the cluster.",
            "Set " + CLUSTER + " as on the servers."));
  }

  /** Returns whether the properties admit only connections with a certificate. */
  boolean demandsTls() {
    return (bundle.isPresent() || given.hasAnyBelow(TLS)) && !isSet(TLS + ".allow-plain");
  }

  boolean setsTimers() {
    return given.has("quorate.election-timeout") || given.has("quorate.heartbeat-interval");
  }

  boolean usesOpenSsl() {
    return isSet(TLS + ".open-ssl");
  }

  private boolean isSet(String name) {
    return given
        .text(name)
        .filter(text -> !OFF.contains(text.toLowerCase(Locale.ROOT)))
        .isPresent();
  }

  /** Returns the data directory of a server whose settings {@link #ofServer} has accepted. */
  Path dataDirectory() {
    return Path.of(given.text("quorate.data-directory").orElseThrow());
  }

  void noteDevelopment() {
    runsForDevelopment = true;
  }

  boolean runsForDevelopment() {
    return runsForDevelopment;
  }

  /** Returns whether no property describes a server, so that one for development may run. */
  boolean isDevelopment() {
    return allowsDevelopment && !isClient() && !describesServer();
  }

  private boolean describesServer() {
    return bundle.isPresent() || OF_A_CLUSTER.stream().anyMatch(given::hasAnyBelow);
  }

  /** Returns the settings of the server together with further ones. */
  RaftProperties ofServer(Map<String, String> further) {
    RaftProperties properties = parse(further); // A mistyped name explains a missing one.
    List<String> missing = REQUIRED.stream().filter(name -> !given.has(name)).toList();
    if (missing.isEmpty() || isDevelopment()) {
      return properties;
    }
    throw new SetupException(
        !describesServer()
            ? "Quorate has no configuration. Is the right profile active?"
            : "The configuration of Quorate is incomplete. It has only "
                + Stream.concat(given.rest().keySet().stream(), bundle.map(_ -> BUNDLE).stream())
                    .toList()
                + ".",
        "Set " + String.join(", ", missing) + "."
            + (given.has("quorate.seeds")
                ? ""
                : " For a client of other servers, set " + ClientMode.SERVERS + " and " + CLUSTER
                    + " instead.")
            + (describesServer()
                ? ""
                : " For a server for development, which deletes its data when it stops, pass --"
                    + DEVELOPMENT
                    + "=true or put that into a local profile, but never into application.properties."));
  }

  private static Consumer<Structures> waitLimit(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "untimed" -> Structures::limitUntimedWaits;
      case "all" -> Structures::limitWaits;
      case "none" -> structures -> {};
      default -> throw new IllegalArgumentException("\"" + text + "\" is not untimed, all or none");
    };
  }

  private static List<String> addresses(String text) {
    List<String> addresses =
        Stream.of(text.split("[,;\\s]")).filter(item -> !item.isEmpty()).toList();
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("the list has no address");
    }
    return addresses;
  }

  private static boolean truth(String text) {
    String word = text.toLowerCase(Locale.ROOT);
    if (!ON.contains(word) && !OFF.contains(word)) {
      throw new IllegalArgumentException("\"" + text + "\" is neither true nor false");
    }
    return ON.contains(word);
  }

  /** Returns the settings of the library together with further ones. They may be incomplete. */
  RaftProperties parse(Map<String, String> further) {
    for (String name : TLS_FILES) {
      if (bundle.isPresent() && given.has(name)) {
        throw new SetupException(BUNDLE + " and " + name + " are both set.", "Remove one of them.");
      }
    }
    Map<String, String> all = new HashMap<>(given.rest());
    all.putAll(further);
    try {
      return RaftProperties.of(all);
    } catch (IllegalArgumentException e) {
      for (String name : all.keySet()) {
        if (name.matches("(?i)quorate\\.clients?\\..*")) {
          throw new SetupException(
              name + " is no property of the starter.",
              "Name the servers in " + ClientMode.SERVERS
                  + ". For other options, see docs/use/spring-clients.md.");
        }
      }
      throw new SetupException(
          "A property below \"quorate\" is wrong: " + e.getMessage(),
          "Correct it. docs/use/spring-boot.md describes the properties.");
    }
  }
}
