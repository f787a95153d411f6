// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static java.util.Objects.requireNonNull;

import io.quorate.testing.history.HistoryFormatException;
import io.quorate.testing.history.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The histories of all clients of a run: one for each kind of key. */
final class Histories {
  private final Map<Key.Kind, HistoryLog> logs = new EnumMap<>(Key.Kind.class);

  /** Creates the files of the histories in this directory. */
  Histories(Path directory) throws IOException {
    for (Key.Kind kind : Key.Kind.values()) {
      logs.put(kind, new HistoryLog(directory.resolve(kind + "s.jsonl"), kind.model));
    }
  }

  HistoryLog of(Key key) {
    return requireNonNull(logs.get(key.kind()));
  }

  /** Reports each history that is not proved to be linearizable. */
  void check(Report report) throws IOException {
    for (HistoryLog history : logs.values()) {
      try {
        Verdict verdict = history.check();
        report.note(history + ": " + verdict);
        if (verdict instanceof Verdict.NotLinearizable) {
          report.problem(history + ": " + verdict);
        } else if (verdict instanceof Verdict.Undecided) {
          report.problem(history + ": the checker gave up: " + verdict);
        }
      } catch (HistoryFormatException e) {
        throw new IllegalStateException(history + ":" + e.line(), e);
      }
    }
  }
}
