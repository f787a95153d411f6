// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.quorate.compatibility.sql.SqlConsole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@link RandomSql} has the same outcomes, rows, rowids and digests today as in the last release,
 * so that old logs replay and mixed clusters agree. Nothing is sorted, because a query plan decides
 * rowids.
 *
 * <p>The system property {@code commands} sets the size, and {@code first} the first seed.
 */
class ReleaseTwinTest {
  @TempDir(cleanup = ON_SUCCESS)
  private Path directory;

  @Test
  void aSampleAgrees() throws Exception {
    compare(Integer.getInteger("commands", 1000));
  }

  @Tag("nightly")
  @Test
  void manyCommandsAgree() throws Exception {
    compare(Integer.getInteger("commands", 20_000));
  }

  private void compare(int commands) throws Exception {
    Jars release = Jars.lastRelease();
    Map<String, Integer> outcomes = new TreeMap<>();
    try (Program old = start(release.withPrograms());
        Program today = start(Jars.today().withPrograms())) {
      long seed = Long.getLong("first", 1);
      for (int done = 0; done < commands; done += RandomSql.COMMANDS, seed++) {
        List<String> script = RandomSql.script(seed);
        // Stored logs have both rules.
        Twins twins = new Twins(old, today, seed % 2 == 0 ? "new-of-preview-9" : "new");
        Run run = twins.run(script);
        if (run.differs()) {
          throw new AssertionError(
              "SQL has another effect than in " + release + ". Repeat it with -Dfirst=" + seed
                  + "\n" + twins.shrink(run) + "\nThe logs are in " + directory);
        }
        run.answers().forEach(answer -> outcomes.merge(answer.split(" ", 3)[1], 1, Integer::sum));
      }
    }
    System.out.println(release + ": " + outcomes);
    assertThat(outcomes).containsKeys("violated", "failed");
    assertThat(outcomes.get("applied")).isGreaterThan(commands / 2);
  }

  private Program start(Jars jars) throws IOException {
    List<String> arguments = List.of(SqlConsole.class.getName(), jars.name());
    return new Program("database", jars, directory, line -> false, arguments);
  }

  /** The lines up to the first difference, the release's answers, and today's last answer. */
  private record Run(List<String> lines, List<String> answers, String today) {
    boolean differs() {
      return !answers.getLast().equals(today);
    }

    @Override
    public String toString() {
      return String.join("\n", lines) + "\nrelease: " + answers.getLast() + "\ntoday:   " + today;
    }
  }

  private record Twins(Program old, Program today, String start) {
    Run run(List<String> script) throws InterruptedException {
      List<String> answers = new ArrayList<>();
      old.ask(start);
      today.ask(start);
      while (true) {
        String line = script.get(answers.size());
        answers.add(old.ask(line));
        Run run = new Run(script.subList(0, answers.size()), answers, today.ask(line));
        if (run.differs() || answers.size() == script.size()) {
          return run;
        }
      }
    }

    /** Leaves out each line that the difference does not need. */
    Run shrink(Run run) throws InterruptedException {
      for (int size = run.lines().size() / 2; size > 0; size /= 2) {
        for (int end = run.lines().size() - 1; end > 0; end -= size) {
          List<String> fewer = new ArrayList<>(run.lines());
          fewer.subList(Math.max(0, end - size), end).clear();
          Run shorter = run(fewer);
          if (shorter.differs()) {
            run = shorter;
            end = Math.min(end, run.lines().size() - 1 + size);
          }
        }
      }
      return run;
    }
  }
}
