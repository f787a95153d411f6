// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.properties;

import io.quorate.text.Printable;
import io.quorate.text.UserInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The texts that a user has given for known settings. */
public final class GivenSettings {
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

  private final Map<String, String> texts = new HashMap<>();
  private final Set<String> namesOfFile = new HashSet<>();

  /** Each path is parsed once, because its parser looks at the disk and may warn. */
  private final Map<String, Path> paths = new ConcurrentHashMap<>();

  /**
   * Takes names and values.
   *
   * @param names names of all settings
   * @throws IllegalArgumentException if a name is unknown or occurs twice, or if it has no value
   */
  private GivenSettings(
      List<String> names, List<Map.Entry<String, String>> properties, boolean isOfFile) {
    for (Map.Entry<String, String> property : properties) {
      String name = SettingNames.find(names, property.getKey());
      if (texts.put(name, about(name, () -> text(property.getValue()))) != null) {
        throw new IllegalArgumentException(name + " is set twice: remove one of them");
      }
    }
    if (isOfFile) {
      namesOfFile.addAll(texts.keySet());
    }
  }

  /** Takes the entries of a {@link PropertiesFile}, and others that take precedence. */
  public static GivenSettings load(List<String> names, Path file, Map<?, ?> overrides)
      throws IOException {
    GivenSettings all = new GivenSettings(names, PropertiesFile.read(file), /* isOfFile= */ true);
    Map<String, String> replaced = of(names, overrides).texts;
    all.texts.putAll(replaced);
    all.namesOfFile.removeAll(replaced.keySet());
    return all;
  }

  /** Takes the entries of a map, and the defaults if it is a {@link Properties}. */
  public static GivenSettings of(List<String> names, Map<?, ?> map) {
    Map<Object, Object> all = new HashMap<>();
    if (map instanceof Properties properties) {
      properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
    }
    all.putAll(map);
    List<Map.Entry<String, String>> entries = new ArrayList<>();
    all.forEach((name, value) ->
        entries.add(Map.entry(String.valueOf(name), value == null ? "" : value.toString())));
    entries.sort(Map.Entry.comparingByKey());
    return new GivenSettings(names, entries, /* isOfFile= */ false);
  }

  private static String text(String value) {
    String text = UserInput.strip(value);
    if (QUOTED.matcher(text).matches()) {
      text = UserInput.strip(text.substring(1, text.length() - 1));
    }
    if (text.isEmpty()) {
      throw new IllegalArgumentException("the value is missing: give one, or remove the setting");
    }
    return text;
  }

  /** Returns the value of a setting, if it is given. */
  public <V> Optional<V> value(Setting<?, V> setting) {
    return Optional.ofNullable(texts.get(setting.name()))
        .map(text -> about(setting.name(), () -> parse(setting, text)));
  }

  @SuppressWarnings("unchecked") // A setting with a PathParser has a Path.
  private <V> V parse(Setting<?, V> setting, String text) {
    if (setting.parser() instanceof PathParser parser) {
      return (V) paths.computeIfAbsent(
          setting.name(),
          name -> namesOfFile.contains(name) ? parser.applyInFile(text) : parser.apply(text));
    }
    return setting.parser().apply(text);
  }

  /** Returns the value of a setting that has no default. */
  public <V> V require(Setting<?, V> setting) {
    return value(setting)
        .orElseThrow(() -> new IllegalArgumentException(
            "the setting " + setting.name() + " is missing, and it has no default"));
  }

  /** Passes those of the settings that are given to a builder, and returns the builder. */
  public <B> B apply(List<Setting<B, ?>> settings, B builder) {
    settings.forEach(setting -> applyOne(setting, builder));
    return builder;
  }

  private <B, V> void applyOne(Setting<B, V> setting, B builder) {
    value(setting)
        .ifPresent(value -> about(setting.name(), () -> {
          setting.setter().accept(builder, value);
          return builder;
        }));
  }

  /** Adds the name of the setting to the message about a mistake. */
  private static <T> T about(String name, Supplier<T> step) {
    try {
      return step.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          name + ": " + Printable.of(String.valueOf(e.getMessage())), e);
    }
  }
}
