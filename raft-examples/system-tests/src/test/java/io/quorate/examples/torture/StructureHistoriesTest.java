// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges planted histories. An operation is written as {@code OP:ARGUMENT:ANSWER}. */
class StructureHistoriesTest {
  @Test
  @DisplayName("a lock may be released, expire, be taken, and have a write with an unknown outcome")
  void acceptsLock(@TempDir Path directory) throws IOException {
    String history = "read::5 add:5:1 read::0 cas:[5,0]:true add:5:0 read::7 add:7:? read::9"
        + " add:7:0 cas:[7,0]:false add:9:3";

    assertThat(problems(directory, Key.Kind.LOCK, history)).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @DisplayName("a wrong history of a structure is reported")
  @CsvSource(delimiter = '|', textBlock = """
      a token falls | LOCK | read::7 read::5
      a token repeats | LOCK | read::7 cas:[7,0]:true read::7
      an old token writes after a new one | LOCK | read::5 read::7 add:7:1 add:5:2
      an old token writes after the next grant | LOCK | read::5 read::7 add:5:1
      a released token writes | LOCK | read::5 cas:[5,0]:true add:5:1
      a refused token writes again | LOCK | read::5 add:5:0 add:5:1
      a refused write takes effect | LOCK | read::5 read::7 add:5:0 add:7:2
      two clients hold the lock | LOCK | read::5 read::7 cas:[5,0]:true
      an addition counts twice | COUNTER | add:3:3 read::6
      a deleted value returns | MAP | write:4:4 write:null:null read::4
      half of a write is read | TRANSACTION | write:4:4 write:5:? read::1
      """)
  void rejects(String unusedName, Key.Kind kind, String history, @TempDir Path directory)
      throws IOException {
    assertThat(problems(directory, kind, history))
        .singleElement()
        .asString()
        .contains("not linearizable");
  }

  private static List<String> problems(Path directory, Key.Kind kind, String operations)
      throws IOException {
    Histories histories = new Histories(directory);
    HistoryLog history = histories.of(new Key("key", kind));
    for (String operation : operations.split(" ", -1)) {
      String[] parts = operation.split(":", -1);
      boolean isUnknown = parts[2].equals("?");
      awaitTick();
      history.invoke(0, parts[0], "key", parts[1]);
      history.end(0, isUnknown ? Outcome.UNKNOWN : Outcome.OK, isUnknown ? "" : parts[2]);
    }
    Report report = new Report(new PrintStream(OutputStream.nullOutputStream()));
    histories.check(report);
    return report.problems();
  }

  /** Keeps operations from counting as concurrent if the clock is coarse. */
  private static void awaitTick() {
    for (long now = System.nanoTime(); System.nanoTime() == now; ) {
      Thread.onSpinWait();
    }
  }
}
