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

  private HelpRequests() {}

  /** Refuses a request for the help or the version that may be a name, a key or a value. */
  static void requireMeant(ParseResult parsed) {
    List<CommandLine> commands = parsed.asCommandLineList();
    if (commands.stream().noneMatch(c -> c.isUsageHelpRequested() || c.isVersionHelpRequested())) {
      return;
    }
    CommandLine last = commands.getLast();
    List<String> options =
        parsed.expandedArgs().stream().takeWhile(word -> !word.equals("--")).toList();
    if (options.stream().noneMatch(word -> word.matches("-[hV]+(=.*)?|--(help|version)(=.*)?"))) {
      throw new ParameterException(last, "an argument is no option" + ADVICE);
    }
    String command = last.getCommandSpec().qualifiedName();
    int arguments = last.getParseResult().matchedPositionals().size();
    // The option stands where a value or an argument of a program would.
    if ((command.equals("quorate map put") && arguments == 2)
        || (command.equals("quorate lock run") && arguments > 0)) {
      throw new ParameterException(last, "--help or --version may be meant as data" + ADVICE);
    }
  }
}
