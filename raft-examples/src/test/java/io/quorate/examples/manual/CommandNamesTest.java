// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Quorate;
import io.quorate.cli.lock.LockRunCommand;
import io.quorate.examples.counter.CounterMain;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Checks the names in every command of the manual, also in those that {@link GuideCommandsTest}
 * cannot run and in those within sentences and tables.
 */
@Tag("slow")
class CommandNamesTest {
  /** A command in a transcript, which also shows its output. */
  private static final Pattern PROMPT = Pattern.compile("(?m)^ *\\$ (.+)");

  private static final List<Command> COMMANDS = Page.ALL.stream()
      .flatMap(page -> Stream.of(
              page.shellLines(),
              page.codeSpans(),
              Page.groups(PROMPT, Repository.read(page.file())))
          .flatMap(List::stream)
          .map(text -> new Command(page, text)))
      .toList();

  private record Command(Page page, String text) {}

  @Test
  @DisplayName("quorate has every subcommand and option that the manual shows")
  void quorate() {
    CommandLine program = new CommandLine(Quorate.class);
    program.getSubcommands().get("lock").addSubcommand(LockRunCommand.class);
    requireAll("(?:^quorate|quorate\\.jar) ([^|;&>]+)", words -> accepts(program, words));
  }

  @Test
  @DisplayName("the examples have every subcommand and option that the manual shows")
  void examples() {
    CommandLine program = new CommandLine(CounterMain.class);
    requireAll(
        "(?:^examples|\\| examples|-jar \\S*raft-examples\\.jar) ([^|;&>]+)",
        words -> accepts(program, words));
  }

  private static boolean accepts(CommandLine program, String words) {
    CommandLine command = program;
    boolean isValue = false;
    for (String word : words.strip().split(" +", -1)) {
      CommandLine subcommand = command.getSubcommands().get(word);
      if (isValue) {
        isValue = false;
      } else if (word.equals("--")) {
        break;
      } else if (word.startsWith("--")) {
        var option = command.getCommandSpec().findOption(word.replaceFirst("=.*", ""));
        if (option == null) {
          return false;
        }
        isValue = option.arity().min() > 0 && !word.contains("=");
      } else if (subcommand != null) {
        command = subcommand;
      } else if (!command.getSubcommands().isEmpty() && word.matches("[a-z-]+")) {
        return false;
      }
    }
    return true;
  }

  @Test
  @DisplayName("every class that a java command starts has a main method")
  void mainClasses() {
    requireAll(
        "^java .* (io\\.quorate\\.[\\w.]+)",
        name -> Repository.files(name.replace('.', '/') + ".java").stream()
            .anyMatch(file -> Repository.read(file).contains("public static void main(")));
  }

  @Test
  @DisplayName("the profiles, modules and tests in the Maven commands exist")
  void maven() {
    String poms =
        Repository.files("/pom.xml").stream().map(Repository::read).collect(Collectors.joining());
    requireAll("^mvn.* -P(\\S+)", each(profile -> poms.contains("<id>" + profile + "</id>")));
    requireAll(
        "^mvn.* -pl (\\S+)",
        each(module -> Files.exists(Repository.ROOT.resolve(module).resolve("pom.xml"))));
    requireAll(
        "^mvn.* -Dtest='?([^\\s'#]+)",
        each(test ->
            test.contains("*") || !Repository.files("/" + test + ".java").isEmpty()));
  }

  private static Predicate<String> each(Predicate<String> isValid) {
    return list -> Stream.of(list.split(",", -1)).allMatch(isValid);
  }

  /** Checks the first group of each match in all commands. */
  private static void requireAll(String regex, Predicate<String> isValid) {
    Pattern pattern = Pattern.compile(regex);
    List<String> wrong = new ArrayList<>();
    int checked = 0;
    for (Command command : COMMANDS) {
      for (String part : Page.groups(pattern, command.text)) {
        checked++;
        if (!isValid.test(part)) {
          wrong.add(command.page + ": " + command.text);
        }
      }
    }
    assertThat(wrong).as("commands with a wrong name at %s", regex).isEmpty();
    assertThat(checked).as("commands that match %s", regex).isPositive();
  }
}
