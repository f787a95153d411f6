// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.testing.history.HistoryFile;
import io.quorate.testing.history.HistoryFormatException;
import io.quorate.testing.history.LinearizabilityChecker;
import io.quorate.testing.history.SequentialModel;
import io.quorate.testing.history.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/** Records the operations of the clients in a {@link HistoryFile}, and checks them. Thread-safe. */
final class HistoryLog {
  private final Path file;
  private final SequentialModel<?> model;
  private final PrintWriter out;

  HistoryLog(Path file, SequentialModel<?> model) throws IOException {
    this.file = file;
    this.model = model;
    this.out = new PrintWriter(Files.newBufferedWriter(file));
  }

  /**
   * Records the start of an operation.
   *
   * @param value argument of the operation as JSON, or an empty text
   */
  synchronized void invoke(int client, String operation, String key, String value) {
    out.print("{\"time\":" + System.nanoTime() + ",\"process\":" + client);
    out.print(",\"type\":\"invoke\",\"op\":\"" + operation + "\",\"key\":\"" + key + '"');
    out.println((value.isEmpty() ? "" : ",\"value\":" + value) + "}");
  }

  /**
   * Records the end of the client's operation.
   *
   * @param value result of the operation as JSON, or an empty text
   */
  synchronized void end(int client, Outcome outcome, String value) {
    out.print("{\"time\":" + System.nanoTime() + ",\"process\":" + client);
    out.println(",\"type\":\"" + outcome.historyType() + '"'
        + (value.isEmpty() ? "" : ",\"value\":" + value) + "}");
  }

  /** Closes the file and checks whether the history is linearizable. */
  Verdict check() throws IOException, HistoryFormatException {
    out.close();
    if (out.checkError()) {
      throw new IOException("cannot write " + file);
    }
    try (BufferedReader text = Files.newBufferedReader(file)) {
      return LinearizabilityChecker.of(model).check(HistoryFile.read(text));
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
