// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * A state machine that counts the commands of each writer. A command is {@code WRITER NUMBER
 * PADDING}, and counts only if its number is the next one. So a repeated command does no harm, and
 * no later command can hide a lost one.
 */
final class Sequences implements StateMachine<String, Long> {
  static final int WRITERS = 8;

  private final long[] counts = new long[WRITERS];

  /** Makes the snapshots as large as a command. */
  private String lastCommand = "";

  /** Returns the count of the writer after the command. */
  @Override
  public Long apply(Entry<String> entry) {
    String[] words = entry.command().split(" ", 3);
    int writer = Integer.parseInt(words[0]);
    if (Long.parseLong(words[1]) == counts[writer] + 1) {
      counts[writer]++;
      lastCommand = entry.command();
    }
    return counts[writer];
  }

  /** Returns the counts of all writers, with spaces between them. */
  String counts() {
    return Arrays.stream(counts).mapToObj(Long::toString).collect(Collectors.joining(" "));
  }

  @Override
  public Capture snapshot() {
    long[] copy = counts.clone();
    String command = lastCommand;
    return stream -> {
      DataOutputStream out = new DataOutputStream(stream);
      for (long count : copy) {
        out.writeLong(count);
      }
      out.write(command.getBytes(StandardCharsets.UTF_8));
    };
  }

  @Override
  public void restore(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    for (int i = 0; i < WRITERS; i++) {
      counts[i] = in.readLong();
    }
    lastCommand = new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }
}
