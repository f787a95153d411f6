// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.Words;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * All commands of the scenario language, by their first word. An error message lists them in this
 * order.
 */
public final class Commands {
  /** Parses the words behind the name of a command. */
  @FunctionalInterface
  interface Parser {
    ScenarioCommand parse(Words words) throws SyntaxException;
  }

  /**
   * Commands that request nothing from a core. They keep the refusal that {@code expect error}
   * checks.
   */
  private static final Set<String> OBSERVING =
      Set.of("expect", "always", "never", "unwatch", "mark", "allow-stop", "commit-of", "vote-of");

  private static final Map<String, Parser> PARSERS = new LinkedHashMap<>();

  static {
    SetupCommands.addTo(PARSERS);
    TimeCommands.addTo(PARSERS);
    NetworkCommands.addTo(PARSERS);
    PARSERS.put("inject", InjectCommand::parse);
    RequestCommands.addTo(PARSERS);
    MembershipCommands.addTo(PARSERS);
    FaultCommands.addTo(PARSERS);
    ExpectCommands.addTo(PARSERS);
    QuorumCommands.addTo(PARSERS);
  }

  private Commands() {}

  /** Parses a line that contains a command. */
  public static ScenarioCommand parse(Words words) throws SyntaxException {
    String name = words.oneOf(PARSERS.keySet());
    ScenarioCommand command = Objects.requireNonNull(PARSERS.get(name)).parse(words);
    words.end();
    if (OBSERVING.contains(name)) {
      return command;
    }
    return stage -> {
      stage.refused(null);
      command.run(stage);
    };
  }
}
