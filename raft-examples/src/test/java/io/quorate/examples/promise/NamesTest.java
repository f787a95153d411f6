// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import io.quorate.fixtures.Frozen;
import io.quorate.text.FindingKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jfr.Event;
import jdk.jfr.EventType;
import jdk.jfr.ValueDescriptor;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The promise of names that no quick run shows completely. A finding needs a fault that lasts for
 * seconds, so these tests read the declarations instead.
 */
class NamesTest {
  private static final String TESTING = "raft-core/testing";
  private static final Set<String> FIELDS_OF_THE_JDK =
      Set.of("startTime", "duration", "eventThread", "stackTrace");

  @Test
  @DisplayName("findings keep their names")
  void keepsTheFindings() throws IOException {
    List<String> kinds = Stream.of(FindingKind.values()).map(FindingKind::id).toList();

    new Promise("raft-core", "findings.txt").check(kinds);
  }

  @Test
  @DisplayName("the events of the flight recorder keep their names, fields and types")
  void keepsTheFlightEvents() throws ClassNotFoundException, IOException {
    Set<String> facts = new TreeSet<>();
    for (Class<?> event :
        Class.forName("io.quorate.runtime.metrics.FlightEvents").getDeclaredClasses()) {
      EventType type = EventType.getEventType(event.asSubclass(Event.class));
      for (ValueDescriptor field : type.getFields()) {
        if (!FIELDS_OF_THE_JDK.contains(field.getName())) {
          String unit = field.getContentType() == null ? "" : " as " + field.getContentType();
          facts.add(type.getName() + ": " + field.getName() + " is " + field.getTypeName() + unit);
        }
      }
    }

    new Promise("raft-core", "flight-events.txt").check(facts);
  }

  @Test
  @DisplayName("the test tools keep their programs, flags and system properties")
  void keepsTheTestTools() throws IOException {
    String code = code(TESTING);
    Set<String> facts = new TreeSet<>();
    find("final class (\\w+Main)\\b", code).forEach(name -> facts.add("program " + name));
    find("\"(--[a-z][a-z-]*)\"", code).forEach(flag -> facts.add("flag " + flag));
    find("\\.get(?:Long|Integer|Boolean|Property)\\(\\s*\"([^\"]+)\"", code)
        .forEach(name -> facts.add("system property " + name));

    new Promise(TESTING, "tools.txt").check(facts);
  }

  @Test
  @DisplayName("quorate keeps its environment variables, also those without an option")
  void keepsTheEnvironment() throws IOException {
    String module = "raft-transport-netty/cli";
    String script = Files.readString(Frozen.REPOSITORY.resolve(module + "/src/main/sh/quorate"));
    new Promise(module, "environment.txt")
        .check(find("(?:\"|\\$\\{(?:env:)?)(QUORATE_\\w*[A-Z])\\b", code(module) + script));
  }

  private static Set<String> find(String regex, String code) {
    Set<String> found = new TreeSet<>();
    Pattern.compile(regex).matcher(code).results().forEach(match -> found.add(match.group(1)));
    return found;
  }

  /** Returns all sources of a module's product. */
  private static String code(String module) throws IOException {
    StringBuilder code = new StringBuilder();
    try (Stream<Path> walk = Files.walk(Frozen.REPOSITORY.resolve(module + "/src/main/java"))) {
      List<Path> files = walk.filter(file -> file.toString().endsWith(".java")).toList();
      for (Path file : files) {
        code.append(Files.readString(file));
      }
    }
    return code.toString();
  }
}
