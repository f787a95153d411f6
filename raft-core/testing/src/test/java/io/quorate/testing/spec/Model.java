// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.spec;

import io.quorate.testing.spec.Tlc.Verdict;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A configuration of {@code Model.tla}, or of a module that extends it, whose constants can be
 * changed.
 *
 * @param configuration name of the configuration file, without {@code .cfg}
 * @param changes changed lines: the first word of each line, and the rest of it
 */
record Model(String configuration, Map<String, String> changes) {
  private static final Pattern INVARIANTS = Pattern.compile("(?s)^INVARIANTS.*", Pattern.MULTILINE);

  /**
   * Returns a copy with another value of a constant. The value can be followed by the definition of
   * a new constant, as in {@code s3 s4 = s4}.
   */
  Model with(String constant, String value) {
    return line(constant, "= " + value);
  }

  /** Returns a copy that replaces a constant or an operator by an operator of the module. */
  Model replacing(String name, String operator) {
    return line(name, "<- " + operator);
  }

  /** Returns a copy that checks only this property. */
  Model checking(String property) {
    return line("INVARIANTS", property);
  }

  private Model line(String name, String rest) {
    Map<String, String> changed = new TreeMap<>(changes);
    changed.put(name, rest);
    return new Model(configuration, changed);
  }

  /** Checks the model with TLC. */
  Verdict check() {
    String name = configuration + changes.hashCode();
    Tlc tlc = new Tlc(name);
    String module = Set.of("Reads", "Restart").contains(configuration) ? configuration : "Model";
    return tlc.with(module + ".cfg", change(tlc.file(configuration + ".cfg")))
        .check(module, "-deadlock");
  }

  /** Returns the text of the configuration file with the changed lines. */
  private String change(String original) {
    String text = original;
    for (Map.Entry<String, String> change : changes.entrySet()) {
      String name = change.getKey();
      if (name.equals("INVARIANTS")) {
        text = INVARIANTS.matcher(text).replaceFirst("INVARIANTS " + change.getValue());
        continue;
      }
      Pattern line = Pattern.compile("(?<=\\s)" + name + " (=|<-) (\\{[^}]*\\}|\\S+)");
      String replacement = name + " " + change.getValue();
      Matcher found = line.matcher(text);
      text = found.find()
          ? found.replaceFirst(Matcher.quoteReplacement(replacement))
          : text.replaceFirst(
              "INVARIANTS", Matcher.quoteReplacement("  " + replacement + "\nINVARIANTS"));
    }
    return text;
  }
}
