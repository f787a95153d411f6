// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import io.quorate.text.Printable;
import io.quorate.text.UserInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The question before a command that can lose data. */
public final class Confirmation {
  @Option(names = "--yes", description = "Do not ask for a confirmation.")
  private boolean yes;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Shows the risks, and throws unless the operator accepts them. */
  public void require(String risks) throws IOException {
    if (yes) {
      return;
    }
    PrintWriter err = command.commandLine().getErr();
    err.println(Printable.lines(risks));
    err.println("Type \"yes\" to continue:");
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
    String answer = input.readLine();
    if (answer == null || !UserInput.strip(answer).equals("yes")) {
      throw new IllegalStateException(
          "Nothing was changed, because nobody has confirmed it. Scripts can add --yes.");
    }
  }
}
