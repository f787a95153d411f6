// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.CodeBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SeatGuideTest {
  @Test
  void theGuideShowsCodeOfTheService() throws IOException {
    assertShowsCodeOf("raft-examples/README.md", "main", "test");
  }

  @Test
  void theGuideOnUpgradesShowsCodeOfTheSecondRelease() throws IOException {
    assertShowsCodeOf("docs/operate/upgrades.md", "release2", "test");
  }

  private static void assertShowsCodeOf(String guide, String... folders) throws IOException {
    String code = "";
    for (String name : folders) {
      Path sources = Path.of("src", name, "java/io/quorate/examples/seats");
      try (var files = Files.list(sources)) {
        for (Path file : files.toList()) {
          code += Files.readString(file);
        }
      }
    }
    for (String block : CodeBlocks.shownBy(guide)) {
      assertThat(withoutIndentation(code)).contains(withoutIndentation(block));
    }
  }

  @Test
  void theCommandOfTheGuideHasEveryOptionThatAServerNeeds() throws IOException {
    String commands = String.join("", CodeBlocks.commandsOf(Path.of("README.md")));
    Matcher command = Pattern.compile("(?s)seats\\.SeatServer (.*?) &").matcher(commands);
    assertThat(command.find()).isTrue();
    Options options = Options.parse(command.group(1).replace("$i", "1").split("[\\s\\\\]+"));
    assertThat(options.seeds).containsEntry(options.id, options.listen);
  }

  private static String withoutIndentation(String code) {
    return code.replaceAll("(?m)^ +", "");
  }
}
