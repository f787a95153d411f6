// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps {@link Internal} in step with the tag that takes a declaration out of the Javadoc. */
class InternalTest {
  private static final Path REPOSITORY = Path.of(System.getProperty("basedir", "."), "..");
  private static final List<String> MODULES = List.of(
      "raft-core",
      "raft-core/rehearsal",
      "raft-core/testing",
      "raft-core/micrometer",
      "raft-core/json",
      "raft-core/sqlite",
      "raft-core/structures",
      "raft-transport-netty",
      "raft-transport-netty/cli",
      "raft-storage-rocksdb");

  private static final Pattern BOTH = Pattern.compile("@hidden\\s+\\*/\\s+@Internal\\b");
  private static final Pattern EITHER = Pattern.compile("@hidden\\b|@([\\w.]+\\.)?Internal\\b");

  private static final Pattern INTERNAL_TYPE = Pattern.compile("(?m)^@Internal\\b");

  /** A comment with the nested type or constant after it. The Javadoc lists these separately. */
  private static final Pattern NESTED = Pattern.compile(
      "\\*/\\n(?:  @(?!Internal).*\\n)*  public (?:static final|(?:\\w+ )*(?:class|interface|record|enum)) .*");

  @Test
  @DisplayName("exactly the internal declarations of all modules are hidden from the Javadoc")
  void marksAndTagsAgree() throws IOException {
    List<String> problems = new ArrayList<>();
    long marks = 0;
    for (String module : MODULES) {
      for (Path file : sources(module)) {
        String source = Files.readString(file);
        marks += BOTH.matcher(source).results().count();
        unpaired(source).forEach(lone -> problems.add(file.getFileName() + ": " + lone));
      }
    }

    assertThat(problems)
        .as(
            "end the comment with @hidden, and make @Internal the first annotation, also on nested types")
        .isEmpty();
    assertThat(marks).as("internal declarations").isPositive();
  }

  @ParameterizedTest
  @DisplayName("the check finds a lone mark, a lone tag, and a nested type with neither")
  @ValueSource(
      strings = {
        "/** Text. */ @Internal class A {}",
        "@io.quorate.model.Internal class A {}",
        "/** @hidden */ class A {}",
        "/** @hidden */ class A { @Internal int field; }",
        "/** @hidden */\n@Internal class A {\n  /** Text. */\n  public enum B {}\n}"
      })
  void findsUnpaired(String source) {
    assertThat(unpaired(source)).isNotEmpty();
  }

  private static List<String> unpaired(String source) {
    String rest = BOTH.matcher(source).replaceAll("");
    Stream<MatchResult> nested =
        INTERNAL_TYPE.matcher(source).find() ? NESTED.matcher(source).results() : Stream.empty();
    return Stream.concat(EITHER.matcher(rest).results(), nested)
        .map(MatchResult::group)
        .toList();
  }

  private static List<Path> sources(String module) throws IOException {
    try (Stream<Path> files = Files.walk(REPOSITORY.resolve(module).resolve("src/main/java"))) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }
}
