// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import io.quorate.cli.certificates.CertificatesCommand;
import io.quorate.cli.cluster.DecideCommand;
import io.quorate.cli.cluster.LockCommand;
import io.quorate.cli.cluster.MemberCommand;
import io.quorate.cli.cluster.QueryCommand;
import io.quorate.cli.cluster.SnapshotCommand;
import io.quorate.cli.cluster.SpreadCommand;
import io.quorate.cli.cluster.StatusCommand;
import io.quorate.cli.cluster.TlsOptions;
import io.quorate.cli.cluster.TransferCommand;
import io.quorate.cli.cluster.UiCommand;
import io.quorate.cli.cluster.VersionCommand;
import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.directory.LogCommand;
import io.quorate.cli.directory.RehearseCommand;
import io.quorate.cli.lock.LockRunCommand;
import io.quorate.cli.map.MapCommand;
import io.quorate.cli.recovery.BackupCommand;
import io.quorate.cli.recovery.ForceConfigurationCommand;
import io.quorate.cli.recovery.RestoreCommand;
import io.quorate.cli.recovery.StateCommand;
import io.quorate.cli.server.ServerCommand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The program {@code quorate}, for every application that uses Quorate. */
@Command(
    name = "quorate",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    versionProvider = ReleaseProvider.class,
    description = "Administers and repairs the clusters of any application that uses Quorate,"
        + " and runs a lock service.",
    footer = {
      "",
      "Exit codes: 0 all is well, 1 a problem was found or the request failed, 2 a wrong argument."
    },
    subcommands = {
      StatusCommand.class,
      UiCommand.class,
      MemberCommand.class,
      TransferCommand.class,
      SnapshotCommand.class,
      SpreadCommand.class,
      VersionCommand.class,
      LockCommand.class,
      StateCommand.class,
      QueryCommand.class,
      RehearseCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      LogCommand.class,
      ForceConfigurationCommand.class,
      DecideCommand.class,
      GenerateCompletion.class,
      MapCommand.class,
      ServerCommand.class,
      CertificatesCommand.class
    })
public final class Quorate {
  private Quorate() {}

  /** Runs a command, and exits with its code. */
  public static void main(String[] args) {
    // Only a server has a log; the others print their messages. A file with this setting would also
    // switch off the log of an application that has this jar on its class path.
    Properties system = System.getProperties();
    String logger = "org.slf4j.simpleLogger.";
    if (isCommand(args, "server")) {
      system.putIfAbsent(logger + "showDateTime", "true");
      system.putIfAbsent(logger + "dateTimeFormat", "yyyy-MM-dd'T'HH:mm:ss.SSSXXX");
    } else {
      system.putIfAbsent(logger + "defaultLogLevel", "off");
    }
    // Netty tests itself by encrypting a dummy key, and this program writes no other key store.
    system.putIfAbsent("keystore.pkcs12.keyPbeIterationCount", "1");
    if (isCommand(args, "lock", "run")) {
      // A forked child keeps this JVM's signal handlers until it becomes the program. By default,
      // Java starts a helper, and can wait for ever if Ctrl-C ends that or Ctrl-Z stops it.
      // Java reads this property once for the whole process, so run() must not set it.
      system.setProperty("jdk.lang.Process.launchMechanism", "FORK");
    }
    System.exit(run(args));
  }

  /**
   * Runs a command, and returns its exit code. So an application can offer these commands in its
   * own program.
   */
  public static int run(String... args) {
    // A key, a value or a program's argument must not be replaced by the content of a file.
    boolean takesData = isCommand(args, "map") || isCommand(args, "lock", "run");
    return commandLine(args).setExpandAtFiles(!takesData).execute(args);
  }

  private static boolean isCommand(String[] args, String... words) {
    return Arrays.equals(Arrays.copyOf(args, words.length), words);
  }

  /** Returns a parser for any arguments. */
  static CommandLine commandLine() {
    return commandLine(new String[0]);
  }

  /** Returns a parser for these arguments. */
  static CommandLine commandLine(String... args) {
    CommandLine all = withNamedCommand(args);
    if (all == null) {
      all = new CommandLine(new Quorate());
    }
    CommandLine lock = all.getSubcommands().get("lock");
    if (lock != null) {
      lock.addSubcommand(LockRunCommand.class);
    }
    return ArgumentConverters.register(all)
        .setExecutionStrategy(parsed -> {
          HelpRequests.requireMeant(parsed);
          return new CommandLine.RunLast().execute(parsed);
        })
        .setParameterExceptionHandler(Quorate::printWrongUsage)
        .setExecutionExceptionHandler(Quorate::printFailure);
  }

  /**
   * Returns a parser with only the command that the arguments name, because picocli inspects each
   * command by reflection. Returns null if all are needed, as for the help and the completion.
   */
  private static @Nullable CommandLine withNamedCommand(String[] args) {
    Command program = Quorate.class.getAnnotation(Command.class);
    List<Class<?>> commands = new ArrayList<>(List.of(program.subcommands()));
    commands.remove(GenerateCompletion.class);
    for (Class<?> command : commands) {
      if (isCommand(args, command.getAnnotation(Command.class).name())) {
        CommandSpec root = CommandSpec.create();
        root.updateCommandAttributes(program, CommandLine.defaultFactory());
        return new CommandLine(root.mixinStandardHelpOptions(true)).addSubcommand(command);
      }
    }
    return null;
  }

  private static int printWrongUsage(ParameterException wrong, String[] args) {
    CommandLine command = wrong.getCommandLine();
    int code = printError(command, List.of(args), Output.reasonOf(wrong), 2);
    command.getErr().println("Try \"" + command.getCommandSpec().qualifiedName() + " --help\".");
    return code;
  }

  /** Prints why a command failed, without a stack trace. */
  private static int printFailure(Exception thrown, CommandLine command, ParseResult parsed) {
    return printError(
        command,
        parsed.expandedArgs(),
        Output.reasonOf(thrown)
            + (command.getCommand() instanceof ServerCommand ? "" : TlsOptions.adviceAfter(thrown)),
        thrown instanceof UsageException
            ? 2
            : command.getCommandSpec().exitCodeOnExecutionException());
  }

  /** Looks for the option itself, because the parser may have stopped before it. */
  private static int printError(CommandLine command, List<String> args, String reason, int code) {
    boolean asJson = args.stream().takeWhile(word -> !word.equals("--")).anyMatch("--json"::equals);
    Output.printError(command, asJson, reason, code);
    return code;
  }
}
