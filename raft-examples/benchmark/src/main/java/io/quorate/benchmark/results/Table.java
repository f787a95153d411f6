// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.List;

/** A Markdown table. */
final class Table {
  private final StringBuilder text = new StringBuilder();

  Table(List<String> header) {
    add(header);
    text.append("|---".repeat(header.size())).append("|\n");
  }

  void add(List<String> cells) {
    text.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
