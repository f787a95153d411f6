// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.cli.console.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A status for people. Scripts may read the table from the first line on, and the health from the
 * last line.
 *
 * @param notes the lines below the table, such as the findings
 * @param isClean whether the text ends by saying that nothing is wrong
 */
@NullMarked
public record StatusText(Table table, List<String> notes, boolean isClean) {
  /** Returns the text with these lines directly below the table. */
  public StatusText withSummary(List<String> summary) {
    List<String> lines = new ArrayList<>(summary);
    lines.addAll(notes);
    return new StatusText(table, lines, isClean);
  }

  /** Returns the text with a problem as its last line. */
  public StatusText withProblem(String problem) {
    List<String> lines = new ArrayList<>(notes);
    lines.add(problem);
    return new StatusText(table, lines, false);
  }

  @Override
  public String toString() {
    String end = System.lineSeparator();
    StringBuilder text = new StringBuilder(table.toString());
    notes.forEach(note -> text.append(end).append(note));
    return text + (isClean ? end + "No problems." : "");
  }
}
