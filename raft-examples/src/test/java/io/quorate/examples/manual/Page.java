// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import io.quorate.examples.CodeBlocks;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A Markdown document of the repository.
 *
 * @param prose text without its fenced code blocks
 */
record Page(Path file, String prose) {
  private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*)$");
  private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");
  private static final Pattern LINK =
      Pattern.compile("(?m)(?:]\\(|^\\[[^]]+]: +|(?:src|href)=\")([^)\\s\"]+)");

  static final List<Page> ALL = Repository.files(".md").stream().map(Page::read).toList();

  static Page read(Path file) {
    return new Page(file, FENCED.matcher(Repository.read(file)).replaceAll(""));
  }

  /** Returns the page with this path in the repository. */
  static Page named(String name) {
    return read(Repository.ROOT.resolve(name));
  }

  /** Returns the texts in backticks. */
  List<String> codeSpans() {
    return groups(CODE, prose).stream()
        .map(span -> span.replaceAll("\\s+", " "))
        .toList();
  }

  List<String> headings() {
    return groups(HEADING, prose);
  }

  /** Returns the targets of the links and images. */
  List<String> links() {
    return groups(LINK, CODE.matcher(prose).replaceAll(""));
  }

  /** Returns the anchors that the page sets, and those that GitHub gives to its headings. */
  Set<String> anchors() {
    Set<String> anchors = new HashSet<>(groups(ANCHOR, prose));
    for (String heading : headings()) {
      String anchor = heading
          .strip()
          .toLowerCase(Locale.ROOT)
          .replaceAll("]\\([^)]*\\)|[^\\p{L}\\p{N}_ -]", "")
          .replace(' ', '-');
      String unique = anchor;
      for (int repetition = 1; !anchors.add(unique); repetition++) {
        unique = anchor + "-" + repetition;
      }
    }
    return anchors;
  }

  /** Returns the lines of the shell blocks, each joined with its continuation lines. */
  List<String> shellLines() {
    try {
      return CodeBlocks.commandsOf(file).stream()
          .flatMap(block -> block.replaceAll("\\\\\n *", "").lines())
          .map(String::strip)
          .filter(line -> !line.isEmpty())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the first group of each match. */
  static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }

  /** Returns the path in the repository. */
  @Override
  public String toString() {
    return Repository.ROOT.relativize(file).toString().replace(File.separatorChar, '/');
  }
}
