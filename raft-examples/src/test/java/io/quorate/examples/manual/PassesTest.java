// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A pass of CI that one of its lists lacks would silently not run. */
class PassesTest {
  @Test
  @DisplayName("the scripts, the GitHub workflow and the manual list the same passes")
  void agree() {
    List<String> passes = words(".ci/run", "(?m)^pass_(\\w+)\\(\\)");

    assertThat(passes).isNotEmpty();
    assertThat(words(".ci/common", "(?:change|nightly)_passes=\\((.*)\\)")).isEqualTo(passes);
    assertThat(words(".github/workflows/ci.yml", "[\\[ ]\"(\\w+)\"[],]")).isEqualTo(passes);
    assertThat(words("docs/CONTRIBUTING.md", "(?m)^\\| `(\\w+)` \\|")).isEqualTo(passes);
  }

  private static List<String> words(String file, String regex) {
    String text = Repository.read(Repository.ROOT.resolve(file));
    return Page.groups(Pattern.compile(regex), text).stream()
        .flatMap(list -> Stream.of(list.split(",? ", -1)))
        .toList();
  }
}
