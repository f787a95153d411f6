// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LinksTest {
  private static final Pattern QUOTED_HEADING =
      Pattern.compile("\\\\\"([^\"]+)\\\\\" in (docs/\\S+\\.md)");
  private static final Pattern GUIDE = Pattern.compile("\\{@code (docs/\\S+\\.md)}");

  @Test
  @DisplayName("every link within the repository leads to a file, and its anchor to a heading")
  void links() {
    List<String> broken = new ArrayList<>();
    int checked = 0;
    for (Page page : Page.ALL) {
      for (String link : page.links()) {
        if (!link.matches("[a-z]+:.*")) {
          checked++;
          if (!resolves(page, link)) {
            broken.add(page + ": " + link);
          }
        }
      }
    }
    assertThat(broken).as("broken links").isEmpty();
    assertThat(checked).isPositive();
  }

  @Test
  @DisplayName("every page that the Javadoc names exists")
  void guides() {
    Page start = Page.named("README.md");

    assertThat(mainSources().flatMap(source -> Page.groups(GUIDE, source).stream()))
        .isNotEmpty()
        .allMatch(page -> resolves(start, page));
  }

  @Test
  @DisplayName("the Javadoc links to nothing beside it, because its jars have no manual there")
  void noLinksOutOfTheJavadoc() {
    assertThat(mainSources().flatMap(String::lines))
        .filteredOn(line -> line.contains("{@docRoot}/.."))
        .isEmpty();
  }

  private static boolean resolves(Page page, String link) {
    String[] parts = link.split("#", 2);
    Path target =
        parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]).normalize();
    if (parts.length == 1) {
      return target.startsWith(Repository.ROOT) && Files.exists(target);
    }
    return Page.ALL.stream()
        .anyMatch(other -> other.file().equals(target) && other.anchors().contains(parts[1]));
  }

  @Test
  @DisplayName("the manual has every section that a message tells an operator to follow")
  void quotedHeadings() {
    List<MatchResult> quoted = mainSources()
        .filter(source -> source.contains("docs/"))
        .map(source -> source.replaceAll("\"\\s+\\+ \"", ""))
        .flatMap(source -> QUOTED_HEADING.matcher(source).results())
        .toList();

    assertThat(quoted).isNotEmpty();
    assertThat(quoted)
        .filteredOn(quote -> Page.named(quote.group(2)).headings().stream()
            .noneMatch(heading ->
                heading.toLowerCase(Locale.ROOT).contains(quote.group(1).toLowerCase(Locale.ROOT))))
        .map(MatchResult::group)
        .as("sections that their page lacks")
        .isEmpty();
  }

  private static Stream<String> mainSources() {
    return Repository.files(".java").stream()
        .filter(file -> file.toUri().getPath().contains("/src/main/"))
        .map(Repository::read);
  }
}
