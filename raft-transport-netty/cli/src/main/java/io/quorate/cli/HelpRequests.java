// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The check that keeps a user's data from passing as a request for help, after which a command
 * would exit with 0 without its work. The parser reads {@code -hourly} as {@code -h} and more.
 */
final class HelpRequests {
  private static final String ADVICE = ". Write -- before arguments that begin with a hyphen";

  /** The commands that change something, and whose arguments may well be {@code -h}. */
  private static final List<String> TAKE_ANY_TEXT =
      List.of("quorate map put", "quorate map remove", "quorate lock run");

  private HelpRequests() {}

  /** Refuses a request for the help or the version that may be a name, a key or a value. */
  static void requireMeant(ParseResult parsed) {
    List<CommandLine> commands = parsed.asCommandLineList();
    if (commands.stream().noneMatch(c -> c.isUsageHelpRequested() || c.isVersionHelpRequested())) {
      return;
    }
    CommandLine last = commands.get(commands.size() - 1);
    List<String> options =
        parsed.expandedArgs().stream().takeWhile(word -> !word.equals("--")).toList();
    if (options.stream().noneMatch(word -> word.matches("-[hV]+(=.*)?|--(help|version)(=.*)?"))) {
      throw new ParameterException(last, "an argument is no option" + ADVICE);
    }
    if (TAKE_ANY_TEXT.contains(last.getCommandSpec().qualifiedName())
        && !last.getParseResult().matchedPositionals().isEmpty()) {
      throw new ParameterException(last, "--help and --version take no arguments" + ADVICE);
    }
  }
}
