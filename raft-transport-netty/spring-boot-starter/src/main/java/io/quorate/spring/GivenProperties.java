// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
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
      "quorate\\.(servers|opts|(.+\\.)?(service\\.(host|port.*)|port(\\[\\d+]\\..+)?))");

  private record Given(String name, String text) {}

  /** The keys have only the letters of the names, without the prefix. */
  private final Map<String, Given> properties = new TreeMap<>();

  GivenProperties(Environment environment) {
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names) {
        read(names).forEach(properties::putIfAbsent);
      }
    }
    properties.replaceAll((key, given) ->
        new Given(given.name(), parse(given, environment::resolveRequiredPlaceholders)));
  }

  /** Reads one source. The items of a list or a map become one text with commas. */
  private static Map<String, Given> read(IterableConfigurationPropertySource source) {
    boolean isVariables = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
    List<ConfigurationPropertyName> names = source.stream()
        .filter(PREFIX::isAncestorOf)
        .filter(
            name -> !(isVariables && FOREIGN_VARIABLE.matcher(name.toString()).matches()))
        .distinct()
        .sorted()
        .toList();
    Map<String, Given> found = new TreeMap<>();
    for (ConfigurationPropertyName name : names) {
      ConfigurationProperty property = source.getConfigurationProperty(name);
      if (property == null) {
        continue;
      }
      int end = endOfSetting(name);
      String setting = elements(name, 0, end);
      String text = String.valueOf(property.getValue());
      boolean isItem = end < name.getNumberOfElements();
      if (isItem && !name.isNumericIndex(end)) {
        text = elements(name, end, name.getNumberOfElements()) + "=" + text;
      }
      found.merge(key(setting), new Given(setting, text), (first, next) -> {
        if (!isItem && !first.text().equals(next.text())) {
          throw new SetupException(
              first.name() + " and " + next.name() + " are the same setting.",
              "Remove one of them.");
        }
        return isItem ? new Given(setting, first.text() + "," + next.text()) : first;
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

  boolean hasAnyBelow(String name) {
    return properties.keySet().stream().anyMatch(key -> key.startsWith(key(name)));
  }

  /** Removes a property, and returns its value. */
  <V> Optional<V> take(String name, Function<String, V> parser) {
    return Optional.ofNullable(properties.remove(key(name))).map(given -> parse(given, parser));
  }

  /** Returns the properties that nobody has taken, by the names that the user wrote. */
  Map<String, String> rest() {
    Map<String, String> rest = new TreeMap<>();
    properties.values().forEach(given -> rest.put(given.name(), given.text()));
    return rest;
  }
}
