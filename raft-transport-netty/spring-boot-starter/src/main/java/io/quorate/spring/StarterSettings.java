// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.model.Parse;
import io.quorate.transport.netty.RaftProperties;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/** The checked properties: those of the starter, and those that go to {@link RaftProperties}. */
final class StarterSettings {
  static final String ENABLED = "quorate.enabled";
  static final String STRUCTURES = "quorate.structures.enabled";
  static final String LEASE = "quorate.structures.lease";
  static final String PROBES = "quorate.probes.enabled";
  static final String DEVELOPMENT = "quorate.development";
  static final String KEEP_KEYS = "quorate.keys.keep";
  static final String MAX_KEYS = "quorate.keys.max";
  static final String BUNDLE = "quorate.ssl.bundle";

  static final List<String> REQUIRED =
      List.of("quorate.id", "quorate.cluster", "quorate.seeds", "quorate.data-directory");

  /** The settings that name what an SSL bundle contains. */
  private static final List<String> TLS_FILES = Stream.of(
          "", ".certificate", ".key", ".authorities", ".key-store", ".trust-store", ".password")
      .map("quorate.transport.tls"::concat)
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

  /** The settings of the server. */
  private final GivenProperties given;

  private final boolean allowsDevelopment;

  StarterSettings(Environment environment) {
    given = new GivenProperties(environment);
    Stream.of(REQUIRED, TLS_FILES, List.of(DEVELOPMENT, BUNDLE))
        .flatMap(List::stream)
        .forEach(name -> requireListed(environment, name));
    List.of(ENABLED, STRUCTURES, PROBES).forEach(name -> takeSwitch(environment, name));
    allowsDevelopment =
        given.take(DEVELOPMENT, StarterSettings::truth).orElseGet(() -> !isInCloud(environment));
    lease = given.take(LEASE, Parse::duration);
    keepKeys = given.take(KEEP_KEYS, Parse::duration);
    maxKeys = given.take(MAX_KEYS, Integer::valueOf);
    bundle = given.take(BUNDLE, text -> text);
    if (bundle.isPresent() || given.hasAnyBelow("quorate.transport.tls")) {
      // Without TLS they stay a mistake, because their author may believe that they turn it on.
      TLS_OF_COMMAND_LINE.forEach(name -> given.take(name, text -> text));
    }
    if (maxKeys.isPresent() && keepKeys.isEmpty()) {
      throw new SetupException(MAX_KEYS + " has no effect alone.", "Set " + KEEP_KEYS + " too.");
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

  /** Checks a property that a condition reads, which accepts fewer spellings. */
  private void takeSwitch(Environment environment, String name) {
    boolean isOn = !"false".equalsIgnoreCase(environment.getProperty(name));
    if (given.take(name, StarterSettings::truth).orElse(isOn) != isOn) {
      throw new SetupException(
          "This spelling of " + name + " has no effect.", "Write " + name + "=" + !isOn + ".");
    }
  }

  /** Returns whether no property describes a server, so that one for development may run. */
  boolean isDevelopment() {
    return allowsDevelopment && given.rest().isEmpty() && bundle.isEmpty();
  }

  /** Returns the settings of the server together with further ones. */
  RaftProperties ofServer(Map<String, String> further) {
    for (String name : TLS_FILES) {
      if (bundle.isPresent() && given.has(name)) {
        throw new SetupException(BUNDLE + " and " + name + " are both set.", "Remove one of them.");
      }
    }
    RaftProperties properties = parse(further); // A mistyped name explains a missing one.
    List<String> missing = REQUIRED.stream().filter(name -> !given.has(name)).toList();
    if (missing.isEmpty() || isDevelopment()) {
      return properties;
    }
    throw new SetupException(
        given.rest().isEmpty() && bundle.isEmpty()
            ? "Quorate has no configuration. It starts no server for development, because "
                + DEVELOPMENT + " is false, which is the default on a cloud platform."
            : "The configuration of Quorate is incomplete. It has only "
                + Stream.concat(given.rest().keySet().stream(), bundle.map(any -> BUNDLE).stream())
                    .toList()
                + ".",
        "Set " + String.join(", ", missing) + ".");
  }

  private static boolean isInCloud(Environment environment) {
    CloudPlatform platform = CloudPlatform.getActive(environment);
    return platform == null
        ? environment
            .getProperty("AWS_EXECUTION_ENV", "")
            .startsWith("AWS_ECS") // Boot 3.5 does not detect ECS.
        : platform != CloudPlatform.NONE;
  }

  private static boolean truth(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException("\"" + text + "\" is neither true nor false");
    };
  }

  private RaftProperties parse(Map<String, String> further) {
    Map<String, String> all = new HashMap<>(given.rest());
    all.putAll(further);
    try {
      return RaftProperties.of(all);
    } catch (IllegalArgumentException e) {
      throw new SetupException(
          "A property below \"quorate\" is wrong: " + e.getMessage(),
          "Correct it. docs/use/spring-boot.md describes the properties.");
    }
  }
}
