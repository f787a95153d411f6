// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CompiledClasses;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * Classes or packages, and the others that each of them uses.
 *
 * @param edges the names that each name uses directly
 */
record DependencyGraph(Map<String, Set<String>> edges) {
  /** A class below {@code io.quorate}. The group is its top-level class, without that prefix. */
  private static final String CLASS = "io\\.quorate\\.((?:[a-z]+\\.)+[A-Z]\\w*)\\S*";

  /**
   * Reads the edges between the compiled top-level classes. Leaves out the package
   * {@code io.quorate}, whose builders call the runtime and whose values the runtime uses.
   */
  static DependencyGraph ofClasses() {
    // Below the module-info, because jdeps would otherwise demand all required modules.
    String classes = CompiledClasses.DIRECTORY.resolve("io").toString();
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int exitCode = ToolProvider.findFirst("jdeps")
        .orElseThrow()
        .run(writer, writer, "-verbose:class", "-filter:none", classes);
    assertThat(exitCode).as("%s", output).isZero();

    Map<String, Set<String>> edges = new TreeMap<>();
    Matcher edge =
        Pattern.compile("(?m)^ +" + CLASS + " +-> (?:" + CLASS + ")?").matcher(output.toString());
    while (edge.find()) {
      Set<String> used = edges.computeIfAbsent(edge.group(1), _ -> new TreeSet<>());
      if (edge.group(2) != null) {
        used.add(edge.group(2));
      }
    }
    return new DependencyGraph(edges);
  }

  /** Returns the names that this one uses directly. */
  Set<String> usedBy(String name) {
    return edges.getOrDefault(name, Set.of());
  }

  /** Returns each largest set of names that all depend on each other. */
  Set<Set<String>> circles() {
    Map<String, Set<String>> reached = new TreeMap<>();
    edges.keySet().forEach(name -> reached.put(name, reachedFrom(name, new TreeSet<>())));
    Set<Set<String>> circles = new HashSet<>();
    reached.forEach((name, others) -> {
      Set<String> circle = new TreeSet<>(others);
      circle.removeIf(other -> !reached.getOrDefault(other, Set.of()).contains(name));
      if (circle.size() > 1) {
        circles.add(circle);
      }
    });
    return circles;
  }

  private Set<String> reachedFrom(String name, Set<String> reached) {
    for (String used : usedBy(name)) {
      if (reached.add(used)) {
        reachedFrom(used, reached);
      }
    }
    return reached;
  }
}
