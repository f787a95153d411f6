// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Describes the command lines that a program accepts, as facts for a {@link Promise}. */
public final class CommandLines {
  private static final String DEMAND = " is required";

  private CommandLines() {}

  /** Returns the facts about a class with the annotations of picocli, and about its subcommands. */
  public static Set<String> of(String program, Class<?> command) {
    return of(program, new CommandLine(command));
  }

  static Set<String> of(String program, CommandLine line) {
    Set<String> facts = new TreeSet<>();
    // Without interpolation, a default names its environment variable instead of the value.
    describe(program, line.setInterpolateVariables(false).getCommandSpec(), facts);
    return facts;
  }

  /** Returns whether a fact restricts the caller. Such a fact may end, but no new one may come. */
  static boolean isDemand(String fact) {
    return fact.endsWith(DEMAND);
  }

  static String commandOf(String fact) {
    return fact.split(": ", -1)[0];
  }

  private static void describe(String name, CommandSpec command, Set<String> facts) {
    facts.add(name);
    for (OptionSpec option : command.options()) {
      for (String text : option.names()) {
        // The names of the standard options are variables of picocli with a default.
        String flag = text.replaceFirst("^\\$\\{picocli[^:]*:-(.*)}$", "$1");
        describe(name + ": " + flag, option, facts);
        if (option.arity().min() == 0) {
          facts.add(name + ": " + flag);
        }
      }
      if (option.required()) {
        // A further name of a required option is no further demand.
        facts.add(name + ": " + option.names()[0] + DEMAND);
      }
    }
    int position = 1;
    for (ArgSpec argument : command.positionalParameters()) {
      String subject = name + ": argument " + position++;
      describe(subject, argument, facts);
      if (argument.arity().min() > 0) {
        facts.add(subject + DEMAND);
      }
    }
    command
        .subcommands()
        .forEach((word, sub) -> describe(name + " " + word, sub.getCommandSpec(), facts));
  }

  private static void describe(String subject, ArgSpec argument, Set<String> facts) {
    if (argument.arity().max() > 0) {
      facts.add(subject + " takes " + valueOf(argument));
    }
    if (Collection.class.isAssignableFrom(argument.type()) || argument.type() == Map.class) {
      facts.add(subject + " may repeat");
    }
    if (!argument.splitRegex().isEmpty()) {
      facts.add(subject + " splits at " + argument.splitRegex());
    }
    if (argument.defaultValue() != null) {
      facts.add(subject + " defaults to " + argument.defaultValue());
    } else if (!argument.required()
        && (argument.initialValue() instanceof Number
            || argument.initialValue() instanceof Enum
            || argument.initialValue() instanceof Duration)) {
      facts.add(subject + " defaults to " + argument.initialValue());
    }
    if (argument.completionCandidates() != null) {
      argument.completionCandidates().forEach(word -> facts.add(subject + " accepts " + word));
    }
  }

  private static String valueOf(ArgSpec argument) {
    if (argument.type() == Map.class) {
      return "key=value";
    }
    Class<?> type = argument.auxiliaryTypes()[0];
    if (List.of(int.class, long.class, Integer.class, Long.class).contains(type)) {
      return "a number";
    }
    return type == Duration.class ? "a duration" : "a text";
  }
}
