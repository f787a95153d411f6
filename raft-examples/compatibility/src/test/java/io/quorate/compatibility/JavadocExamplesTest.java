// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles the examples in the Javadoc as a user's code. The test is in this module because only
 * this one has all published libraries on its class path.
 */
class JavadocExamplesTest {
  private static final Path CONTEXT = Path.of("src/test/resources/javadoc/ExampleContext.java");

  /** Other preformatted blocks are tables, unless they begin with an escaped annotation. */
  private static final Pattern EXAMPLE =
      Pattern.compile("(?s)<pre>(?:\\{@code|(?=[\\s*]*&#64;))(.*?)}?</pre>");

  private static final Pattern COMMAND_OR_PROPERTIES = Pattern.compile("java -|[\\w.]+ = \\w+\n");
  private static final Pattern MEMBERS = Pattern.compile("(?m)^(@|public |static )");

  @TempDir
  private Path directory;

  @Test
  @DisplayName("every example in the Javadoc of the published libraries compiles")
  void examples() throws IOException {
    String context = Files.readString(CONTEXT);
    List<String> files = new ArrayList<>();
    for (Path source : mainSources()) {
      String type = source.getFileName().toString().replaceAll("-|\\.java", "");
      for (String example : examplesIn(Files.readString(source))) {
        String name = type + "Example" + files.size();
        Path file = directory.resolve(name + ".java");
        files.add(Files.writeString(file, asClass(name, type, example, context)).toString());
      }
    }

    assertThat(files).hasSizeGreaterThan(30);
    assertCompiles(files);
  }

  private static List<Path> mainSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String folder : List.of("raft-core", "raft-transport-netty", "raft-storage-rocksdb")) {
      try (Stream<Path> files = Files.walk(Jars.REPOSITORY.resolve(folder))) {
        files
            .filter(file -> file.toUri().getPath().matches(".*/src/main/java/.*\\.java"))
            .forEach(sources::add);
      }
    }
    return sources;
  }

  private static List<String> examplesIn(String source) {
    return EXAMPLE
        .matcher(source)
        .results()
        .map(block -> block.group(1).replaceAll("(?m)^ *\\* ?", "").strip())
        .filter(code -> !COMMAND_OR_PROPERTIES.matcher(code).lookingAt())
        .map(code -> code.replace("&#64;", "@").replaceAll("\\s\\.\\.\\.\\s", "\n"))
        .toList();
  }

  private static String asClass(String name, String type, String example, String context) {
    String imports = context.substring(0, context.indexOf("/**"));
    String parent = context.contains("class For" + type + " ") ? "For" + type : "ExampleContext";
    // A class with sealed types cannot be a local one.
    String code = example.contains("sealed interface") ? "static " + example : example;
    String body =
        MEMBERS.matcher(code).find() ? code : "void run() throws Exception {\n" + code + "\n}";
    return imports + "abstract class " + name + " extends " + parent + " {\n" + body + "\n}\n";
  }

  private void assertCompiles(List<String> files) {
    List<String> arguments = new ArrayList<>(files);
    arguments.addAll(List.of(CONTEXT.toString(), "-d", directory.toString(), "-encoding", "UTF-8"));
    arguments.addAll(List.of("-proc:none", "-Xlint:deprecation,unchecked", "-Werror"));
    var errors = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler()
        .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(status)
        .as(
            "%s declares what examples assume%n%s",
            CONTEXT, errors.toString(StandardCharsets.UTF_8))
        .isZero();
  }
}
