// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario;

import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.scenario.cluster.ScenarioFailure;
import io.quorate.testing.scenario.command.Commands;
import io.quorate.testing.scenario.command.ScenarioCommand;
import io.quorate.testing.scenario.command.ScenarioContext;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.Words;
import java.util.ArrayList;
import java.util.List;

/** A parsed scenario. It can be played any number of times and always runs in the same way. */
public final class Scenario {
  private record Line(int number, ScenarioCommand command) {}

  private final List<Line> lines;

  private Scenario(List<Line> lines) {
    this.lines = lines;
  }

  /** Parses the lines of a scenario file. */
  public static Scenario parse(List<String> source) throws SyntaxException {
    List<Line> lines = new ArrayList<>();
    for (int number = 1; number <= source.size(); number++) {
      String line = source.get(number - 1);
      // Editors on Windows begin a file with a byte order mark.
      Words words =
          Words.of(number, number == 1 && line.startsWith("\uFEFF") ? line.substring(1) : line);
      if (!words.atEnd()) {
        lines.add(new Line(number, Commands.parse(words)));
      }
    }
    return new Scenario(List.copyOf(lines));
  }

  /** Returns whether the scenario contains no command. */
  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /**
   * Plays the scenario on a new cluster.
   *
   * @param late whether disks and state machines complete their work late
   */
  public ScenarioResult play(boolean late) {
    ScenarioContext context = new ScenarioContext(late);
    for (Line line : lines) {
      try {
        line.command().run(context);
        context.endCommand();
      } catch (ScenarioFailure | InvariantViolation e) {
        return failed(line, String.valueOf(e.getMessage()), context);
      } catch (IllegalArgumentException e) {
        // The library rejected an argument, such as a configuration, an option or an injected
        // message.
        return failed(line, String.valueOf(e.getMessage()), context);
      } catch (RuntimeException | AssertionError e) {
        StackTraceElement[] trace = e.getStackTrace();
        return failed(line, e + (trace.length == 0 ? "" : " at " + trace[0]), context);
      }
    }
    return new ScenarioResult.Passed();
  }

  private static ScenarioResult failed(Line line, String reason, ScenarioContext context) {
    return new ScenarioResult.Failed(line.number(), reason, context.describe());
  }
}
