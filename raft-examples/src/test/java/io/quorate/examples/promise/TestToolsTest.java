// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.promise;

import io.quorate.testing.HistoryMain;
import io.quorate.testing.ModelCheckMain;
import io.quorate.testing.ScenarioMain;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The promise of the programs in {@code raft-testing}. */
@Isolated("replaces the standard streams")
@Tag("slow")
class TestToolsTest {
  private static final Pattern FLAG = Pattern.compile("--[a-z][a-z-]*");
  private static final String SIMULATION = "io.quorate.testing.SimulationMain";
  private static final String WRONG = "--no-such-flag";

  @Test
  @DisplayName("the test tools keep their exit codes, JSON keys and the flags of their usage")
  void keepsTheOutput() throws IOException, ClassNotFoundException {
    Class<?> simulation = Class.forName(SIMULATION);
    Set<String> facts =
        run(simulation, "--seeds", "1..1", "--nodes", "1", "--json").facts("SimulationMain");
    // The keys of these counts depend on the plan that the seed draws.
    facts.removeIf(fact -> fact.matches(".*\\$\\.(faults|operations|outcomes)\\..*"));
    for (Class<?> tool :
        List.of(simulation, ScenarioMain.class, HistoryMain.class, ModelCheckMain.class)) {
      String name = tool.getSimpleName();
      Output usage = run(tool, WRONG);
      facts.add(usage.exit(name + " " + WRONG));
      FLAG.matcher(usage.err().replace(WRONG, ""))
          .results()
          .forEach(flag -> facts.add(name + ": " + flag.group()));
    }

    new Promise("raft-core/testing", "output.txt").check(facts);
  }

  /** Runs a program without its method {@code main}, which would end this process. */
  private static Output run(Class<?> tool, String... words) {
    boolean takesArray = tool.getName().equals(SIMULATION);
    Object arguments = takesArray ? words : List.of(words);
    return Output.of(() -> {
      try {
        Method run = tool.getDeclaredMethod(
            "run", takesArray ? String[].class : List.class, PrintStream.class, PrintStream.class);
        run.setAccessible(true);
        return (int) run.invoke(null, arguments, System.out, System.err);
      } catch (ReflectiveOperationException e) {
        throw new LinkageError(tool + " cannot be run", e);
      }
    });
  }
}
