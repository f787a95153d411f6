// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Checks the direction between the packages, their size, and the circles of classes. */
class ArchitectureTest {
  private static final String ROOT = NettyTransport.class.getPackageName();
  private static final int MAX_CLASSES_IN_CIRCLE = 8;

  /** The values of the API, which every package may use. */
  private static final Set<String> API_VALUES =
      Set.of("NodeAddress", "RefusalReason", "TransportListener");

  /** The subpackages that each subpackage may use. */
  private static final Map<String, Set<String>> ALLOWED = new TreeMap<>();

  /** The top-level classes that each one uses. The names omit {@link #ROOT}. */
  private static final Map<String, Set<String>> USES = readClasses();

  static {
    allow("loopback");
    allow("libraries");
    allow("properties");
    allow("codec");
    allow("cluster");
    allow("preview10", "codec");
    allow("settings", "codec");
    allow("connection", "codec");
    allow("threads", "libraries", "settings");
    allow("events", "codec", "connection", "settings");
    allow("tls", "codec", "connection", "settings", "threads");
    allow("handshake", "cluster", "codec", "connection", "events", "settings", "threads", "tls");
    allow(
        "peer",
        "preview10",
        "handshake",
        "cluster",
        "codec",
        "connection",
        "events",
        "settings",
        "threads");
    allow(
        "server",
        "peer",
        "handshake",
        "cluster",
        "codec",
        "connection",
        "events",
        "settings",
        "threads",
        "tls");
    allow("link", "handshake", "codec", "connection", "settings", "threads");
    allow("overview", "settings", "threads");
    allow("route", "link", "settings", "threads");
    allow(
        "client",
        "route",
        "overview",
        "link",
        "handshake",
        "codec",
        "connection",
        "settings",
        "threads",
        "tls");
    allow("recovery", "client", "threads");
    allow("tool", "client", "overview", "properties", "settings", "threads", "tls");
  }

  /** Lets a package use these ones. They must stand before it, so there is no circle. */
  private static void allow(String name, String... below) {
    assertThat(ALLOWED.keySet()).as("the packages before %s", name).containsAll(List.of(below));
    ALLOWED.put(name, Set.of(below));
  }

  @Test
  @DisplayName("a subpackage uses only those below it, and of the API only its values")
  void packagesHaveOneDirection() {
    List<String> forbidden = new ArrayList<>();
    USES.forEach((user, all) -> all.stream()
        .filter(used -> !mayUse(user, used))
        .forEach(used -> forbidden.add(user + " uses " + used)));
    assertThat(forbidden).isEmpty();
  }

  private static boolean mayUse(String user, String used) {
    String from = packageOf(user);
    String to = packageOf(used);
    return from.isEmpty()
        || from.equals(to)
        || API_VALUES.contains(used)
        || ALLOWED.getOrDefault(from, Set.of()).contains(to);
  }

  @Test
  @DisplayName("each subpackage is in the table")
  void packagesAreListed() {
    assertThat(USES.keySet().stream().map(ArchitectureTest::packageOf).distinct())
        .filteredOn(name -> !name.isEmpty())
        .hasSameElementsAs(ALLOWED.keySet());
  }

  @Test
  @DisplayName("no more than 8 classes depend on each other in a circle")
  void circlesAreSmall() {
    Map<String, Set<String>> reached = new TreeMap<>();
    USES.keySet().forEach(name -> reached.put(name, reachedFrom(name, new TreeSet<>())));
    reached.forEach((name, others) -> assertThat(others)
        .filteredOn(other -> requireNonNull(reached.get(other)).contains(name))
        .as("the circle of %s", name)
        .hasSizeLessThanOrEqualTo(MAX_CLASSES_IN_CIRCLE));
    assertThat(reached.get("NettyTransport")).as("jdeps shows the edges").contains("codec.Frame");
  }

  private static Set<String> reachedFrom(String name, Set<String> reached) {
    for (String used : USES.getOrDefault(name, Set.of())) {
      if (reached.add(used)) {
        reachedFrom(used, reached);
      }
    }
    return reached;
  }

  private static String packageOf(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.')));
  }

  /** Reads the edges between the compiled classes, without those that protobuf has generated. */
  private static Map<String, Set<String>> readClasses() {
    // Below the module-info, because jdeps would otherwise demand all required modules.
    Path classes = Path.of(System.getProperty("basedir", "."), "target", "classes", "io");
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int exitCode = ToolProvider.findFirst("jdeps")
        .orElseThrow()
        .run(writer, writer, "-verbose:class", "-filter:none", classes.toString());
    assertThat(exitCode).as("%s", output).isZero();

    String ours = Pattern.quote(ROOT) + "\\.(?!proto\\.)((?:[a-z][a-z0-9]*\\.)*[A-Z]\\w*)\\S*";
    Matcher edge =
        Pattern.compile("(?m)^ +" + ours + " +-> (?:" + ours + ")?").matcher(output.toString());
    Map<String, Set<String>> uses = new TreeMap<>();
    while (edge.find()) {
      Set<String> used = uses.computeIfAbsent(edge.group(1), _ -> new TreeSet<>());
      if (edge.group(2) != null) {
        used.add(edge.group(2));
      }
    }
    return uses;
  }
}
