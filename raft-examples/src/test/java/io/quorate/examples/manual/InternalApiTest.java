// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A release freezes each declaration in an exported package, also an internal one. */
class InternalApiTest {
  private static final String SOURCES = "/src/main/java/";
  private static final Path KNOWN = Path.of("src/test/resources/internal-api.txt");

  private static final Pattern COMMENT = Pattern.compile("//.*|(?ms:^ */\\*.*?\\*/)");

  /** The mark, further annotations, and the head of the declaration. */
  private static final Pattern MARKED =
      Pattern.compile("@(?:[\\w.]+\\.)?Internal\\b(?:\\s*@\\w+(?:\\([^)]*\\))?)*+\\s*([^({=;]*)");

  @Test
  @DisplayName("the exported packages of the published modules get no further internal declaration")
  void noFurtherOnes() {
    Stream<String> found = Repository.files(".java").stream()
        .filter(InternalApiTest::isExported)
        .flatMap(
            file -> markedIn(Repository.read(file)).map(head -> file.getFileName() + ": " + head));

    assertThat(found)
        .as("put it into a package that is not exported to everybody, as ToolClient is")
        .containsExactlyInAnyOrderElementsOf(Repository.read(KNOWN).lines().toList());
  }

  @Test
  void findsEachKindOfDeclaration() {
    String source = """
        @Internal class A {
          @Internal @SuppressWarnings({"a", "b"}) A() {}
          @io.quorate.model.Internal int field = 1;
          @Deprecated @Internal // A comment (short).
          List<A>
              method(int a);
          /** Is not {@code @Internal}. */
          void unmarked();
        }
        """;

    assertThat(markedIn(source)).containsExactly("class A", "A", "int field", "List<A> method");
  }

  private static Stream<String> markedIn(String source) {
    return MARKED
        .matcher(COMMENT.matcher(source).replaceAll(""))
        .results()
        .map(mark -> mark.group(1).strip().replaceAll("\\s+", " "));
  }

  /** A module without a descriptor exports all its packages. The examples are not published. */
  private static boolean isExported(Path file) {
    String folder =
        Repository.ROOT.relativize(file.getParent()).toString().replace(File.separatorChar, '/');
    List<String> parts = List.of(folder.split(SOURCES, 2));
    if (parts.size() < 2 || folder.startsWith("raft-examples/")) {
      return false;
    }
    Path descriptor = Repository.ROOT.resolve(parts.get(0) + SOURCES + "module-info.java");
    return Files.notExists(descriptor)
        || Repository.read(descriptor).contains("exports " + parts.get(1).replace('/', '.') + ";");
  }
}
