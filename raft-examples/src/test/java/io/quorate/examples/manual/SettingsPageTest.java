// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.RaftProperties;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the page of settings with the builders. The page has a section for each builder, and in
 * it a row with the method and the default of each setting. A setting whose default is no constant
 * may stand in a sentence instead.
 */
class SettingsPageTest {
  private static final Page PAGE = Page.named("docs/operate/configuration.md");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)[^`]*` \\| ([^|]*) \\|");

  /** Fields whose names differ from those of their methods. */
  private static final Map<String, List<String>> FIELDS = Map.of(
      "outgoingBytes", List.of("lowOutgoingBytes", "highOutgoingBytes"),
      "listen", List.of("listenAddress"));

  /** The default of this setting depends on the heap. */
  private static final String COMPUTED = "memoryBytes";

  static Stream<Named<Object>> builders() {
    return Stream.<Object>of(
            RaftConfig.builder(),
            SnapshotPolicy.builder(),
            RaftNode.witness(),
            RaftServer.builder(),
            NettyTransport.builder("manual", NodeId.of("n1")),
            RaftClient.builder("manual", Codec.int64(), Codec.int64()))
        .map(builder -> Named.of(nameOf(builder), builder));
  }

  private static String nameOf(Object builder) {
    Class<?> type = builder.getClass();
    return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
  }

  @ParameterizedTest
  @MethodSource("builders")
  @DisplayName("the page has exactly the settings of a builder, and their defaults")
  void settings(Object builder) throws ReflectiveOperationException {
    String section = sectionOf(nameOf(builder));
    Map<String, String> rows = rowsOf(section);
    List<String> settings = Stream.of(builder.getClass().getMethods())
        .filter(method -> method.getReturnType() == builder.getClass())
        .map(Method::getName)
        .distinct()
        .toList();
    assertThat(rows.keySet()).isSubsetOf(settings);
    assertThat(settings)
        .filteredOn(setting -> !section.contains("`" + setting + "`"))
        .as("settings that the page lacks")
        .isEmpty();

    List<String> wrong = new ArrayList<>();
    for (String setting : settings) {
      String cell = rows.getOrDefault(setting, "");
      List<@Nullable Object> values = new ArrayList<>();
      for (String field : FIELDS.getOrDefault(setting, List.of(setting))) {
        values.add(valueOf(builder, field));
      }
      if (!setting.equals(COMPUTED) && !values.stream().allMatch(value -> shows(cell, value))) {
        wrong.add(setting + " is " + values + ", but the page says: " + cell);
      }
    }
    assertThat(wrong).as("wrong defaults").isEmpty();
  }

  @Test
  @DisplayName("properties have the names of the page, and accept its defaults as they are written")
  void properties() throws ReflectiveOperationException {
    Map<String, String> defaults = new TreeMap<>(rowsOf(sectionOf("RaftConfig.Builder")));
    rowsOf(sectionOf("SnapshotPolicy.Builder"))
        .forEach((name, cell) -> defaults.put("snapshots." + name, cell));
    rowsOf(sectionOf("NettyTransportBuilder"))
        .forEach((name, cell) -> defaults.put("transport." + name, cell));
    rowsOf(sectionOf("Tls")).forEach((name, cell) -> defaults.put("transport.tls." + name, cell));
    defaults.putAll(rowsOf(sectionOf("RaftServer.Builder")));
    defaults.keySet().removeAll(List.of("snapshots", "transport.peer", "transport.listener"));
    List<String> names = new ArrayList<>(List.of("id", "cluster", "dataDirectory", "seeds"));
    names.addAll(defaults.keySet());
    Method known =
        Class.forName("io.quorate.transport.netty.SettingTable").getDeclaredMethod("names");
    known.setAccessible(true);
    assertThat(List.<Object>copyOf((List<?>) known.invoke(null)))
        .containsExactlyInAnyOrderElementsOf(names);

    defaults.values().removeIf(cell -> !cell.matches("[0-9].*|true|false"));
    defaults.put("snapshots.adaptive", "true");
    assertThat(RaftProperties.of(defaults).config()).hasToString(RaftConfig.DEFAULT.toString());
  }

  @Test
  @DisplayName("the page's example of properties is valid")
  void exampleOfProperties() throws IOException {
    Properties example = new Properties();
    String page = Repository.read(Repository.files("/operate/configuration.md").get(0));
    example.load(new StringReader(
        Page.groups(Pattern.compile("```properties([^`]*)"), page).get(0)));

    assertThat(RaftProperties.of(example).config().electionTimeout()).hasMillis(500);
  }

  @Test
  @DisplayName("the page has the options of the RocksDB log, and their defaults")
  void rocksDb() {
    // This module does not depend on RocksDB, so the test reads the source.
    String source = Repository.read(Repository.files("/RocksDbOptions.java").get(0));
    List<String> components = argumentsAfter("record RocksDbOptions", source);
    List<String> defaults = argumentsAfter("DEFAULTS = new RocksDbOptions", source);
    Map<String, String> rows = rowsOf(sectionOf("RocksDbOptions"));

    assertThat(rows).hasSameSizeAs(components);
    for (int i = 0; i < components.size(); i++) {
      String name = components.get(i).replaceFirst(".* ", "");
      assertThat(rows).containsEntry(name, defaults.get(i).replace("L << 20", " MiB"));
    }
  }

  private static List<String> argumentsAfter(String prefix, String source) {
    String list = Page.groups(Pattern.compile(prefix + "\\(([^)]*)\\)"), source).get(0);
    return List.of(list.strip().split(",\\s*", -1));
  }

  private static String sectionOf(String type) {
    Matcher section =
        Pattern.compile("(?ms)^#+ [^\n]*`" + type + "`(.*?)(?=^#|\\z)").matcher(PAGE.prose());
    assertThat(section.find()).as("%s has a heading with `%s`", PAGE, type).isTrue();
    return section.group(1);
  }

  /** Returns the defaults by the names of the settings. */
  private static Map<String, String> rowsOf(String section) {
    Map<String, String> rows = new TreeMap<>();
    ROW.matcher(section).results().forEach(row -> rows.put(row.group(1), row.group(2)));
    return rows;
  }

  /** Returns a field of a builder or of its settings, or null if neither has the field. */
  private static @Nullable Object valueOf(Object owner, String name)
      throws ReflectiveOperationException {
    Object settings = null;
    for (Field field : owner.getClass().getDeclaredFields()) {
      field.setAccessible(true);
      if (field.getName().equals(name)) {
        return field.get(owner);
      } else if (field.getName().equals("settings")) {
        settings = field.get(owner);
      }
    }
    return settings == null ? null : valueOf(settings, name);
  }

  /** Returns whether a cell shows a value. A cell may show no number for a value that is none. */
  private static boolean shows(String cell, @Nullable Object value) {
    String form = formOf(value);
    return form == null
        ? !Pattern.compile("\\d|true|false").matcher(cell).find()
        : Pattern.compile("(?<![\\w.,])(" + form + ")(?![\\w]|[.,]\\d)")
            .matcher(cell)
            .find();
  }

  /** Returns a regular expression for the ways to write a value, or null if it has only words. */
  private static @Nullable String formOf(@Nullable Object value) {
    if (value instanceof Duration time) {
      return time.isZero()
          ? "0|zero|none|no limit"
          : time.toMillisPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    } else if (value instanceof Long || value instanceof Integer) {
      long number = ((Number) value).longValue();
      if (number == 0) {
        return "0|none|no limit";
      }
      return number % (1 << 20) == 0
          ? (number >> 20) + " MiB"
          : String.format(Locale.ROOT, "%,d", number);
    } else if (value instanceof Boolean on) {
      return on ? "true|on" : "false|off";
    } else if (value instanceof Double) {
      return Pattern.quote(value.toString());
    } else if (value instanceof GroupId group) {
      return String.valueOf(group.value());
    } else if (value instanceof NodeAddress address) {
      return Pattern.quote(address.host());
    }
    return null;
  }
}
