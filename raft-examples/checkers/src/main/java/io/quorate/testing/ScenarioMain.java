// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.testing.scenario.Scenario;
import io.quorate.testing.scenario.ScenarioResult;
import io.quorate.testing.scenario.syntax.SyntaxException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Plays scenario files from the command line:
 *
 * <pre>{@code
 * java -cp … io.quorate.testing.ScenarioMain [--late] FILE-OR-FOLDER...
 * }</pre>
 *
 * <p>In a folder, it plays all files that end in {@code .raft}. With {@code --late}, each disk
 * write and each applied command completes only after the next message or timer.
 *
 * <p>Prints {@code PASS}, {@code FAIL} or {@code ERROR} for each file, and the states of all nodes
 * for a failure. Exits with 0 if all scenarios passed, with 1 if one failed, and with 2 if the
 * arguments or a file are wrong.
 *
 * <p>{@code raft-examples/checkers/README.md} describes the language. These are its edge cases:
 *
 * <ul>
 *   <li>reading old entries: ends at once, even on a held disk
 *   <li>{@code leader} without a leader: an error; false within {@code await}, {@code always} and
 *       {@code never}
 *   <li>{@code node}, {@code log}, {@code state}, {@code config} after the start: allowed for nodes
 *       that have not started
 *   <li>{@code restart}, {@code reset-config} of a running node: crash it first
 *   <li>a request to a node that is down; {@code forget-leader} without effect: is refused
 *   <li>a stopped core: loses its unfinished writes and applies
 *   <li>{@code propose … session=S seq=K}: any command may be retried, or with {@code lowest=L}
 *       those from L on; with {@code count}, K numbers the first
 *   <li>{@code session=S} before its opening commits: the index of its entry; not open without one
 *   <li>{@code index=} in a filter: also a snapshot's last index, or a granted read index
 *   <li>{@code read … lease}: is asked again if the lease, nine tenths of T, ends first
 *   <li>{@code snapshot}: is durable at once; ignored at a start if the log does not reach it
 *   <li>a snapshot in flight: fails if the receiver crashes or the answer is lost
 *   <li>a snapshot whose last entry is in the log: becomes a snapshot of the receiver itself
 *   <li>a refused append from {@code inject}: names the entry that follows from the given end of
 *       the log
 *   <li>{@code change} whose leader steps down: {@code pending}, then {@code done} or
 *       {@code rejected} by which entry commits
 *   <li>{@code autoleave=off}: also holds for {@code change} on this node
 *   <li>{@code priority=}: is part of the configuration, so {@code restart} does not change it
 *   <li>{@code reset-config}, {@code force-config}: begin a fork; the safety checks watch each fork
 *       separately
 * </ul>
 */
public final class ScenarioMain {
  private static final String USAGE = "usage: ScenarioMain [--late] FILE-OR-FOLDER...";

  private final PrintStream out;
  private final boolean late;
  private int passed;
  private int failed;
  private int unreadable;

  private ScenarioMain(PrintStream out, boolean late) {
    this.out = out;
    this.late = late;
  }

  /** Plays the scenarios and exits. */
  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    PrintStream errors = new PrintStream(System.err, true, StandardCharsets.UTF_8);
    System.exit(run(List.of(arguments), out, errors));
  }

  /** Plays the scenarios and returns the exit code. */
  static int run(List<String> arguments, PrintStream out, PrintStream errors) {
    boolean late = false;
    List<Path> files = new ArrayList<>();
    for (String argument : arguments) {
      if (argument.equals("--late")) {
        late = true;
      } else if (argument.equals("--help")) {
        out.println(USAGE);
        return 0;
      } else if (argument.startsWith("-")) {
        errors.println("unknown option " + argument + "; " + USAGE);
        return 2;
      } else {
        try {
          files.addAll(filesOf(Path.of(argument)));
        } catch (IOException e) {
          errors.println("cannot read " + argument + ": " + e.getMessage());
          return 2;
        }
      }
    }
    if (files.isEmpty()) {
      errors.println(arguments.isEmpty() ? USAGE : "no scenario in " + arguments + "; " + USAGE);
      return 2;
    }
    ScenarioMain main = new ScenarioMain(out, late);
    files.forEach(main::play);
    out.println(main.passed + " passed, " + main.failed + " failed");
    return main.unreadable > 0 ? 2 : main.failed > 0 ? 1 : 0;
  }

  private static List<Path> filesOf(Path path) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException("there is no such file or folder");
    }
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> below = Files.walk(path)) {
      return below
          .filter(file -> file.toString().endsWith(".raft") && Files.isRegularFile(file))
          .sorted()
          .toList();
    }
  }

  private void play(Path file) {
    try {
      Scenario scenario = Scenario.parse(Files.readAllLines(file));
      if (scenario.isEmpty()) {
        unreadable++;
        out.println("ERROR " + file + ": no command");
        return;
      }
      ScenarioResult result = scenario.play(late);
      if (result instanceof ScenarioResult.Failed failure) {
        failed++;
        out.println("FAIL " + file + ":" + failure.line() + ": " + failure.reason());
        failure.states().forEach(state -> out.println("    " + state));
      } else {
        passed++;
        out.println("PASS " + file);
      }
    } catch (SyntaxException e) {
      unreadable++;
      out.println("ERROR " + file + ":" + e.line() + ":" + e.column() + ": " + e.getMessage());
    } catch (CharacterCodingException _) {
      unreadable++;
      out.println("ERROR " + file + ": not UTF-8");
    } catch (IOException e) {
      unreadable++;
      out.println("ERROR " + file + ": " + e.getMessage());
    }
  }
}
