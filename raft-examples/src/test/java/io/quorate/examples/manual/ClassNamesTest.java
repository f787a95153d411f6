// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Looks for the names in the sources, because this module cannot load the classes of all others.
 */
class ClassNamesTest {
  /** A type with an optional package, then its members, then arguments or type arguments. */
  private static final Pattern NAME = Pattern.compile(
      "@?((?:[a-z]\\w*\\.){2,})?([A-Z][A-Z0-9]*[a-z]\\w*)((?:[.#]\\w+)*)(?:[(<].*)?");

  private static final Pattern DECLARATION =
      Pattern.compile("(?:class|interface|enum|record) ([A-Z]\\w*)");
  private static final Pattern IMPORT = Pattern.compile("import [\\w.]+\\.([A-Z]\\w*);");

  /** Files whose names the pages also write in backticks. */
  private static final List<String> OTHER_LANGUAGES = List.of(".tla", ".cfg", ".proto", ".yaml");

  /**
   * Names of cert-manager, SOFAJRaft, Jackson, ShedLock, Spring, MyBatis, the JDK and Windows, and
   * the suffix of the messages in scenarios.
   */
  private static final Set<String> FOREIGN = Set.of(
      "Certificate",
      "Issuer",
      "Node.apply",
      "@JsonDeserialize",
      "@LockProviderToUse(\"lockProvider\")",
      "ErrorAttributes",
      "TransactionTemplate",
      "ManagedTransactionFactory",
      "sun.misc.Unsafe",
      "Thumbs.db",
      "Response");

  /** A table whose first column has the names of another library. */
  private static final Pattern TRANSLATION =
      Pattern.compile("(?m)^\\| [^|\n]+ \\| Quorate \\|\n(?:\\|.*\n)+");

  /** The code of the files that declare each type, without comments. */
  private final Map<String, List<String>> declared = new HashMap<>();

  private final List<String> imported = new ArrayList<>();

  @Test
  @DisplayName("every class in backticks exists, and so does the member behind its name")
  void names() {
    Repository.files(".java").forEach(this::index);
    List<String> missing = new ArrayList<>();
    int checked = 0;
    for (Page page : Page.ALL) {
      if (page.toString().endsWith("CHANGELOG.md")) {
        continue; // It names what is gone.
      }
      for (String span : withoutForeignColumns(page).codeSpans()) {
        Matcher name = NAME.matcher(span);
        if (name.matches() && !FOREIGN.contains(span)) {
          checked++;
          if (!exists(name)) {
            missing.add(page + ": " + span);
          }
        }
      }
    }
    assertThat(missing).as("names that no source has").isEmpty();
    assertThat(checked).isPositive();
  }

  private static Page withoutForeignColumns(Page page) {
    String prose = TRANSLATION
        .matcher(page.prose())
        .replaceAll(
            table -> Matcher.quoteReplacement(table.group().replaceAll("(?m)^\\|[^|]*", "")));
    return new Page(page.file(), prose);
  }

  private void index(Path file) {
    StringBuilder code = new StringBuilder();
    List<String> types = new ArrayList<>();
    Repository.read(file).lines().map(String::strip).forEach(line -> {
      if (line.startsWith("import ")) {
        imported.addAll(Page.groups(IMPORT, line));
      } else if (!line.startsWith("*") && !line.startsWith("/")) {
        code.append(line).append('\n');
        if (Stream.of("class ", "interface ", "enum ", "record ").anyMatch(line::contains)) {
          types.addAll(Page.groups(DECLARATION, line));
        }
      }
    });
    String text = code.toString();
    types.forEach(type -> declared.computeIfAbsent(type, _ -> new ArrayList<>()).add(text));
  }

  private boolean exists(Matcher name) {
    String packageName = name.group(1) == null ? "" : name.group(1);
    String type = name.group(2);
    String members = name.group(3);
    if (members.matches("\\.(java|md|tla|cfg)")) {
      return !Repository.files("/" + type + members).isEmpty();
    }
    if (packageName.startsWith("io.quorate.")) {
      return !Repository.files(packageName.replace('.', '/') + type + ".java").isEmpty()
          || isEventName(packageName + type);
    }
    List<String> sources = declared.getOrDefault(type, List.of());
    List<String> words =
        List.of(members.replaceFirst("\\.(values|valueOf|class)$", "").split("[.#]", -1));
    if (sources.stream().anyMatch(code -> words.stream().allMatch(word -> has(code, word)))) {
      return true;
    }
    return isInJavaLang(type)
        || (sources.isEmpty() && (imported.contains(type) || isInOtherLanguage(type)));
  }

  /** The events of the flight recorder have names that look like those of classes. */
  private boolean isEventName(String name) {
    return declared.getOrDefault("FlightEvents", List.of()).stream()
        .anyMatch(code -> code.contains('"' + name + '"'));
  }

  private static boolean isInJavaLang(String type) {
    return Class.forName(Object.class.getModule(), "java.lang." + type) != null;
  }

  private static boolean isInOtherLanguage(String name) {
    return OTHER_LANGUAGES.stream()
        .flatMap(suffix -> Repository.files(suffix).stream())
        .anyMatch(file -> has(Repository.read(file), name));
  }

  private static boolean has(String text, String word) {
    return Pattern.compile("\\b" + word + "\\b").matcher(text).find();
  }
}
