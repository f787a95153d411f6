// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples;

import static io.quorate.examples.Programs.hasOpenSsl3;
import static io.quorate.examples.Programs.isInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixtures.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the manual's commands can be pasted into bash, and into zsh, the shell of macOS. */
@Tag("slow")
class ShellCommandsTest {
  private static final Pattern COMMAND = Pattern.compile(
      "(?m)^ *(mvn|java|quorate|examples|curl|openssl|kubectl|git|for|\\.ci/\\S+|[A-Za-z]+=\\S+)( |$)");

  static Stream<Path> documents() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
      List<Path> pages = files.filter(file -> file.toString().endsWith(".md")).toList();
      return Stream.concat(
          Stream.of(Path.of("../README.md"), Path.of("README.md")), pages.stream());
    }
  }

  @ParameterizedTest
  @MethodSource("documents")
  void commandsUseNothingThatZshReadsDifferently(Path document) throws IOException {
    for (String block : CodeBlocks.commandsOf(document)) {
      if (COMMAND.matcher(block).find()) {
        assertThat(block)
            .as("zsh has no comments at its prompt")
            .doesNotContainPattern("(^|\\s)#")
            .as("zsh does not split a variable into words")
            .doesNotContainPattern("(?m)^ *\\w+=\"[^\"\n]* ");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"bash --norc", "zsh -f"})
  void theCommandsForCertificatesWork(String shell, @TempDir Path directory) throws Exception {
    String[] words = (shell + " -e -s").split(" ");
    assumeTrue(isInstalled(words[0]) && hasOpenSsl3(), "needs " + words[0] + " and OpenSSL 3");
    String commands = CodeBlocks.commandsOf(Path.of("../docs/operate/security.md")).stream()
        .filter(block -> block.contains("ca.key"))
        .findFirst()
        .orElseThrow();
    ProcessBuilder pasted = new ProcessBuilder(words)
        .directory(directory.toFile())
        .redirectInput(Files.writeString(directory.resolve("input"), commands).toFile());
    ChildProcess.run(pasted, ChildProcess.NO_LIMIT);
    for (String owner : List.of("n1", "n2", "n3", "operator")) {
      assertThat(directory.resolve(owner).resolve("tls.crt")).isNotEmptyFile();
    }
  }
}
