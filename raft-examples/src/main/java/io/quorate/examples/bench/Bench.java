// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A benchmark, with the option that all have, and with their output and error messages. */
abstract class Bench implements Callable<Integer> {
  @SuppressWarnings("NullAway.Init")
  @Spec
  private CommandSpec command;

  @Option(
      names = "--dir",
      description = "Parent directory of the logs (default: the directory for temporary files).")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  /** Returns the parent directory for the data of the servers. */
  Path directory() {
    if (!Files.isDirectory(directory)) {
      throw wrong("--dir " + directory + " is not a directory");
    }
    return directory;
  }

  PrintWriter out() {
    return command.commandLine().getOut();
  }

  /** Prints one line at once. */
  @SuppressWarnings("AnnotateFormatMethod") // The examples do not have that annotation.
  void print(String format, Object... values) {
    out().println(String.format(Locale.ROOT, format, values));
    out().flush();
  }

  PrintWriter err() {
    return command.commandLine().getErr();
  }

  void requireBetween(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw wrong(option + " must be from " + least + " to " + most + ", not " + value);
    }
  }

  /** Returns an exception for a wrong command line. */
  ParameterException wrong(String reason) {
    return new ParameterException(command.commandLine(), reason);
  }
}
