// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A bug that changes one line of the source.
 *
 * @param name a few words, joined by hyphens
 * @param rules rules of {@code rules.txt} that the bug breaks
 * @param what description of the bug
 * @param file source file, below {@code io/quorate}
 * @param from text that the bug replaces
 * @param to new text
 */
record Mutant(String name, List<String> rules, String what, String file, String from, String to) {
  private static final Pattern GAP = Pattern.compile("\\s+");

  /** Returns a pattern that matches the text to replace, with any line breaks. */
  private Pattern pattern() {
    return Pattern.compile(
        Arrays.stream(GAP.split(from)).map(Pattern::quote).collect(Collectors.joining("\\s+")));
  }

  /** Returns how often a source contains the text to replace. */
  long occurrences(String source) {
    return pattern().matcher(source).results().count();
  }

  /** Returns the source with the bug. */
  String applyTo(String source) {
    return pattern().matcher(source).replaceFirst(Matcher.quoteReplacement(to));
  }
}
