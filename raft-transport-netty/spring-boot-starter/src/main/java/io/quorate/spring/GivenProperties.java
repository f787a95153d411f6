// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The properties below {@code quorate} as texts. Spring's binder is no help here, because it cannot
 * report a mistyped environment variable, and because the library parses its values itself.
 */
final class GivenProperties {
  private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("quorate");

  /** The settings that YAML may write as a map from ids to addresses. */
  private static final List<String> MAPS = List.of("seeds", "transportpeers");

  /** Variables of the command line, and those that Kubernetes sets for a Service "quorate…". */
  private static final Pattern FOREIGN_VARIABLE = Pattern.compile(
      "quorate\\.(servers|opts|cache|identity|fencing\\.token|run[.\\[][^=]+)=.*"
          + "|quorate\\b.*\\.(service\\.(host|port.*)=|port\\[\\d+]\\..+=|port=(tcp|udp|sctp)://).*",
      Pattern.DOTALL);

  /** A property. Only one that is written as a map has ids. */
  private record Given(String name, String text, List<String> ids) {
    Given withItem(Given next) {
      return new Given(
          name,
          text + "," + next.text,
          Stream.concat(ids.stream(), next.ids.stream()).toList());
    }
  }

  /** The keys have only the letters of the names, without the prefix. */
  private final Map<String, Given> properties = new TreeMap<>();

  GivenProperties(Environment environment, UnaryOperator<String> placeholders) {
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names) {
        read(names, environment)
            .forEach((key, given) -> properties.merge(key, given, GivenProperties::override));
      }
    }
    properties.replaceAll(
        (key, given) -> new Given(given.name(), parse(given, placeholders), given.ids()));
  }

  private static boolean hasNumberAsId(Environment environment) {
    return environment.resolvePlaceholders("${quorate.id:}").strip().matches("[0-9]+");
  }

  /**
   * Returns the property that takes precedence. Spring would merge two maps, so whoever overrides
   * one seed expects the others to stay. Without them, the server would form a cluster of its own.
   */
  private static Given override(Given first, Given later) {
    List<String> dropped =
        later.ids().stream().filter(id -> !first.ids().contains(id)).toList();
    if (!first.ids().isEmpty() && (later.ids().isEmpty() || !dropped.isEmpty())) {
      throw new SetupException(
          first.name() + " is set twice, and the map that takes precedence "
              + (dropped.isEmpty() ? "would replace the other value." : "lacks " + dropped + "."),
          "Override all servers at once, as a text such as n1=alpha:7100,n2=beta:7100.");
    }
    return first;
  }

  /** Reads one source. The items of a list or a map become one text with commas. */
  private static Map<String, Given> read(
      IterableConfigurationPropertySource source, Environment environment) {
    boolean isVariables = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
    List<ConfigurationPropertyName> names =
        source.stream().filter(PREFIX::isAncestorOf).distinct().sorted().toList();
    Map<String, Given> found = new TreeMap<>();
    for (ConfigurationPropertyName name : names) {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (property == null
          || (isVariables
              && FOREIGN_VARIABLE.matcher(name + "=" + property.getValue()).matches())) {
        continue;
      }
      int end = endOfSetting(name);
      String setting = elements(name, 0, end);
      String text = String.valueOf(property.getValue());
      boolean isItem = end < name.getNumberOfElements();
      List<String> ids = List.of();
      // Spring gives a number that is the key of a map the form of an index. A list begins at 0.
      boolean isNumberedServer = MAPS.contains(key(setting))
          && !environment.resolvePlaceholders(text).contains("=")
          && (hasNumberAsId(environment) || !names.contains(name.chop(end).append("[0]")));
      if (isItem && (!name.isNumericIndex(end) || isNumberedServer)) {
        String id = elements(name, end, name.getNumberOfElements());
        ids = List.of(id.toLowerCase(Locale.ROOT));
        text = id + "=" + text;
      }
      found.merge(key(setting), new Given(setting, text, ids), (first, next) -> {
        if (!isItem && !first.text().equals(next.text())) {
          throw new SetupException(
              first.name() + " and " + next.name() + " are the same setting.",
              "Remove one of them.");
        }
        return isItem ? first.withItem(next) : first;
      });
    }
    return found;
  }

  /** Returns the number of elements before the index of a list or the key of a map. */
  private static int endOfSetting(ConfigurationPropertyName name) {
    int count = name.getNumberOfElements();
    for (int end = 2; end < count; end++) {
      if (MAPS.contains(key(elements(name, 0, end)))) {
        return end;
      }
    }
    return count > 2 && name.isNumericIndex(count - 1) ? count - 1 : count;
  }

  private static String elements(ConfigurationPropertyName name, int from, int to) {
    List<String> elements = new ArrayList<>();
    for (int i = from; i < to; i++) {
      elements.add(name.getElement(i, Form.ORIGINAL));
    }
    return String.join(".", elements);
  }

  private static String key(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[._-]", "").replaceFirst("^quorate", "");
  }

  private static <V> V parse(Given given, Function<String, V> parser) {
    try {
      return parser.apply(given.text().strip());
    } catch (IllegalArgumentException e) {
      throw new SetupException(given.name() + ": " + e.getMessage(), "Correct the value.");
    }
  }

  boolean has(String name) {
    return properties.containsKey(key(name));
  }

  Optional<String> text(String name) {
    return Optional.ofNullable(properties.get(key(name)))
        .map(given -> given.text().strip());
  }

  boolean hasAnyBelow(String name) {
    return properties.keySet().stream().anyMatch(key -> key.startsWith(key(name)));
  }

  /** Removes these properties and those below them, unless one of them has a value. */
  void removeIfAllEmpty(List<String> names) {
    Map<String, Given> below = new TreeMap<>(properties);
    below.keySet().removeIf(key -> names.stream().noneMatch(name -> key.startsWith(key(name))));
    if (below.values().stream().allMatch(given -> given.text().isBlank())) {
      properties.keySet().removeAll(below.keySet());
    }
  }

  /** Removes a property, and returns its value. As in Spring, an empty value is none. */
  <V> Optional<V> take(String name, Function<String, V> parser) {
    return Optional.ofNullable(properties.remove(key(name)))
        .filter(given -> !given.text().isEmpty())
        .map(given -> parse(given, parser));
  }

  /** Returns the properties that nobody has taken, by the names that the user wrote. */
  Map<String, String> rest() {
    Map<String, String> rest = new TreeMap<>();
    properties.values().forEach(given -> rest.put(given.name(), given.text()));
    return rest;
  }
}
