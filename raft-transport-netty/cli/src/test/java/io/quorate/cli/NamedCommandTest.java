// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The parser that has only the command which the arguments name. */
class NamedCommandTest {
  static List<String> commands() {
    return List.copyOf(Quorate.commandLine().getSubcommands().keySet());
  }

  @Test
  void inspectsNoOtherCommand() {
    assertThat(Quorate.commandLine("status", "--json").getSubcommands()).containsOnlyKeys("status");
    assertThat(Quorate.commandLine("server").getSubcommands()).containsOnlyKeys("server");
  }

  @Test
  void theHelpAndTheCompletionKnowAllCommands() {
    assertThat(Run.of("--help").out()).contains(commands());
    assertThat(Run.of("generate-completion").out()).contains(commands());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void answersLikeTheParserWithAllCommands(String command) {
    for (String option : List.of("--help", "--version", "--no-such-option")) {
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      int code = Quorate.commandLine()
          .setOut(new PrintWriter(out, true))
          .setErr(new PrintWriter(err, true))
          .execute(command, option);
      assertThat(Run.of(command, option)).isEqualTo(new Run(code, out.toString(), err.toString()));
    }
  }
}
