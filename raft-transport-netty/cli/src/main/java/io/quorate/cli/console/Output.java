// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import io.quorate.text.FileErrors;
import io.quorate.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The output of a command: text for people, or one JSON object a line for scripts. */
public final class Output {
  /** In another locale, the output would turn characters into question marks. */
  public static final boolean PRINTS_UNICODE =
      Charset.defaultCharset().equals(StandardCharsets.UTF_8)
          && "UTF-8".equals(System.getProperty("native.encoding"));

  /** Moves the cursor of a terminal to the top left, and clears everything after it. */
  private static final String CLEAR = "\033[H\033[J";

  /** Erases a progress bar, which draws itself again at its next step. */
  private static final String CLEAR_LINE = "\r\033[K";

  /** The bits of a POSIX file mode that tell the type, and the type of a terminal. */
  private static final int FILE_TYPE = 0xF000;

  private static final int CHARACTER_DEVICE = 0x2000;

  @Option(names = "--json", description = "Print JSON, for scripts.")
  private boolean json;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns the JSON of a failure. */
  public static Map<String, ?> error(String reason, int exitCode) {
    return new TreeMap<>(Map.of("error", reason, "exitCode", exitCode));
  }

  /** Prints why a command has failed, and for a script also the JSON of the failure. */
  public static void printError(CommandLine command, boolean asJson, String reason, int exitCode) {
    if (asJson) {
      command.getOut().println(Json.of(error(reason, exitCode)));
      command.getOut().flush();
    }
    command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + reason);
  }

  /**
   * Prints one result in the form that the user has chosen.
   *
   * @throws UncheckedIOException if the output is full or closed, so that a script keeps no part
   */
  public void print(Map<String, ?> data, String text) {
    command.commandLine().getOut().println(json ? Json.of(data) : Printable.lines(text));
    requireWritten();
  }

  /** Prints text that is printable already, without a line break. Fails like {@link #print}. */
  public void printPart(String text) {
    command.commandLine().getOut().print(text);
    requireWritten();
  }

  public boolean isJson() {
    return json;
  }

  /** Returns whether the standard output is a pipe or a file. */
  public boolean takesBytes() {
    try {
      // Java has no console either if only the input is redirected, as under xargs.
      int mode = (Integer) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode");
      return (mode & FILE_TYPE) != CHARACTER_DEVICE;
    } catch (IOException | UnsupportedOperationException _) {
      return !ProgressBar.isTerminal();
    }
  }

  /** Writes exactly these bytes to the standard output. */
  public void write(byte[] bytes) {
    System.out.writeBytes(bytes);
    requireWritten();
  }

  private void requireWritten() {
    PrintWriter out = command.commandLine().getOut();
    // Both classes hide their errors. The check also flushes.
    if (out.checkError() || System.out.checkError()) {
      throw new UncheckedIOException("cannot write the output", new IOException());
    }
  }

  /** Prints a warning to the standard error, also with {@code --json}. */
  public void warn(String text) {
    PrintWriter err = command.commandLine().getErr();
    err.println("Warning: " + Printable.lines(text));
    err.flush();
  }

  /** Prints a line about work in progress to the standard error, but not with {@code --json}. */
  public void note(String text) {
    if (!json) {
      PrintWriter err = command.commandLine().getErr();
      err.println((ProgressBar.isTerminal() ? CLEAR_LINE : "") + Printable.lines(text));
      err.flush();
    }
  }

  public void clearScreen() {
    if (!json) {
      command.commandLine().getOut().print(CLEAR);
    }
  }

  /** Returns a progress bar, which is visible only on a terminal. */
  public ProgressBar progress(String title, int total) {
    return new ProgressBar(
        ProgressBar.isTerminal() && !json ? command.commandLine().getErr() : null, title, total);
  }

  /** Returns the message of a failure, or of the cause with which a future has failed. */
  public static String reasonOf(Throwable thrown) {
    Throwable failure = thrown instanceof CompletionException
        ? Objects.requireNonNullElse(thrown.getCause(), thrown)
        : thrown;
    if (failure instanceof FileSystemException ofFile && ofFile.getFile() != null) {
      failure = FileErrors.explain(Path.of(ofFile.getFile()), ofFile);
    }
    return Printable.lines(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
  }
}
