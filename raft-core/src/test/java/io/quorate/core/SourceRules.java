// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The packages and classes that the source files of each package may use. The check finds imports
 * and full names. It ignores comments and string literals. Each package needs a row in the table.
 */
final class SourceRules {
  /** A name that must not occur, and the reason. */
  private record Banned(Pattern name, String why) {}

  private static final String ROOT = "io.quorate";

  /** Our packages that each package may use besides itself. */
  private static final Map<String, List<String>> OURS = new TreeMap<>();

  static {
    OURS.put("text", List.of());
    OURS.put("concurrent", List.of());
    OURS.put("model", List.of("text"));
    OURS.put("wire", List.of("model"));
    OURS.put("message", List.of("model", "wire"));
    OURS.put("core", List.of("model", "message"));
    OURS.put("session", List.of("model", "text"));
    OURS.put("spi", List.of("concurrent", "model", "message", "text"));
    OURS.put("memory", List.of("spi", "model", "message"));
    OURS.put("transport", List.of("spi", "model", "message", "text", "wire"));
    OURS.put("log", List.of("spi", "model", "text"));
    OURS.put("snapshot", List.of("concurrent", "spi", "model", "text"));
    OURS.put("backup", List.of("spi", "model", "text"));
    OURS.put("directory", List.of("concurrent", "log", "spi", "model", "text"));
    OURS.put(
        "repair",
        List.of("core", "directory", "runtime", "backup", "log", "snapshot", "spi", "model"));
    OURS.put("http", List.of());
    OURS.put("client", List.of("", "message", "model", "session", "text", "wire"));
    OURS.put(
        "runtime",
        List.of(
            "",
            "backup",
            "client",
            "concurrent",
            "core",
            "session",
            "spi",
            "model",
            "message",
            "wire",
            "text"));
    OURS.put(
        "",
        List.of(
            "concurrent",
            "directory",
            "http",
            "repair",
            "runtime",
            "backup",
            "log",
            "snapshot",
            "spi",
            "model",
            "message",
            "text"));
  }

  private static final List<Banned> BANNED_IN_CORE = List.of(
      banned("java\\.io", "the core does no I/O"),
      banned("java\\.net", "the core does no I/O"),
      banned("java\\.nio\\.(channels|file)", "the core does no I/O"),
      banned("java\\.lang\\.(reflect|invoke)", "the core is plain code"),
      banned("java\\.util\\.concurrent", "the core has one thread"),
      banned("java\\.time", "time is an argument"),
      banned("java\\.util\\.logging|org\\.slf4j", "the core never logs"),
      banned("(ThreadLocal|Splittable|Secure)?Random(?!Generator)", "randomness is an argument"),
      banned("RandomGenerator\\s*\\.\\s*\\w+", "randomness is an argument"),
      banned("Math\\s*\\.\\s*random|UUID", "randomness is an argument"),
      banned("System\\s*\\.\\s*\\w+", "no clock, no environment, no console"),
      banned("Thread(Local|Group)?|Runtime", "the core has one thread"),
      banned("synchronized|volatile", "the core has one thread"),
      banned("(Identity|Weak)?HashMap|HashSet|Hashtable", "its order is not defined"),
      banned("(Set|Map)\\s*\\.\\s*(of|ofEntries|copyOf)", "its order differs between JVMs"),
      banned("toSet|toUnmodifiableSet|toMap|groupingBy|partitioningBy", "it creates a hash table"),
      banned("assert", "a check must also run without -ea"),
      banned("parallelStream|parallel", "the core has one thread"));

  private static final Banned PROCESSES =
      banned("ProcessBuilder|exec", "the consensus jar launches no JVM and no other process");

  // One pattern for comments and literals, because each of them can contain the start of another.
  private static final Pattern NO_CODE = Pattern.compile(
      "/\\*.*?\\*/|//[^\\n]*|\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*\"|'(?:\\\\.|[^'\\\\\\n])+'",
      Pattern.DOTALL);

  private static final Pattern OUR_NAME = Pattern.compile("\\bio\\.quorate((?:\\.[a-z]\\w*)*)\\b");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package\\s+([\\w.]+)\\s*;");

  private SourceRules() {}

  private static Banned banned(String names, String why) {
    return new Banned(Pattern.compile("(?<![\\w])(?:" + names + ")(?![\\w])"), why);
  }

  /** Returns the packages in the table. */
  static List<String> rows() {
    return List.copyOf(OURS.keySet());
  }

  /** Returns the forbidden names in this source file, each with the reason. */
  static List<String> violations(String source) {
    String code = NO_CODE.matcher(source).replaceAll(" ");
    Matcher declaration = PACKAGE.matcher(code);
    if (!declaration.find()) {
      return List.of("the file declares no package");
    }
    String own = row(declaration.group(1).substring(ROOT.length()));
    List<String> violations = new ArrayList<>();
    List<String> allowed = OURS.get(own);
    if (allowed == null) {
      return List.of("package " + declaration.group(1) + " is not in the table of packages");
    }
    Matcher name = OUR_NAME.matcher(code);
    while (name.find()) {
      String used = row(name.group(1));
      if (!used.equals(own) && !allowed.contains(used)) {
        violations.add(name.group() + ": forbidden in package " + declaration.group(1));
      }
    }
    List<Banned> allBanned = new ArrayList<>(List.of(PROCESSES));
    // Sessions are replicated state, so they must be as deterministic as the core.
    if (own.equals("core") || own.equals("session")) {
      allBanned.addAll(BANNED_IN_CORE);
    }
    for (Banned banned : allBanned) {
      Matcher found = banned.name.matcher(code);
      while (found.find()) {
        violations.add(found.group() + ": " + banned.why);
      }
    }
    return List.copyOf(violations);
  }

  /**
   * Returns the row of a package. Subpackages share the row of the package directly below the root.
   */
  private static String row(String belowRoot) {
    if (belowRoot.isEmpty()) {
      return "";
    }
    int end = belowRoot.indexOf('.', 1);
    return belowRoot.substring(1, end < 0 ? belowRoot.length() : end);
  }
}
