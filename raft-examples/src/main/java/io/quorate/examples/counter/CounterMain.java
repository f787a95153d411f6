// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import io.quorate.examples.Typed;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** The command line of the examples. */
@Command(
    name = "counter",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    description = "A counter that survives the loss of any minority of its servers.",
    subcommands = {DemoCommand.class, NodeCommand.class, ClientCommand.class})
public final class CounterMain {
  private CounterMain() {}

  /** Runs a command, and exits with its code. */
  public static void main(String[] args) {
    System.exit(run(args));
  }

  static int run(String... args) {
    return Typed.commandLine(new CounterMain())
        .setExecutionExceptionHandler((e, command, parsed) -> {
          var why = e instanceof RuntimeException ? Objects.requireNonNullElse(e.getCause(), e) : e;
          System.err.println(command.getCommandSpec().qualifiedName() + ": " + why.getMessage());
          return 1;
        })
        .execute(args);
  }
}
