// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The outcomes of all commands that the processes of a {@link MixedCluster} have proposed. */
final class Writes {
  private static final int STEP = 3;

  /** A command, and its position in the ledger, or "unknown" or "refused". */
  record Write(int group, String command, String outcome) {
    String writer() {
      return command.substring(0, command.indexOf('#'));
    }

    boolean isAcknowledged() {
      return Character.isDigit(outcome.charAt(0));
    }
  }

  private final int groups;
  private final List<Write> writes = new ArrayList<>();
  private final Set<String> stopped = new HashSet<>();
  private final List<Write> failedWhileRunning = new ArrayList<>();

  Writes(int groups) {
    this.groups = groups;
  }

  /** Takes a line of a process, and returns whether it is the outcome of a command. */
  synchronized boolean accept(String line) {
    String[] words = line.split(" ", -1);
    if (!words[0].equals("write") || words.length != 4) {
      return false;
    }
    Write write = new Write(Integer.parseInt(words[1]), words[2], words[3]);
    writes.add(write);
    if (!write.isAcknowledged() && !stopped.contains(write.writer())) {
      failedWhileRunning.add(write);
    }
    notifyAll();
    return true;
  }

  /** Allows the commands of a writer to fail, because its server is about to stop. */
  synchronized void stopping(String writer) {
    stopped.add(writer);
  }

  /** Waits until each of these writers has had further commands acknowledged in each group. */
  synchronized void awaitProgress(Collection<String> writers) throws InterruptedException {
    Map<String, Integer> missing = new HashMap<>();
    for (int group = 0; group < groups; group++) {
      for (String writer : writers) {
        missing.put(writer + " in group " + group, STEP);
      }
    }
    await(missing);
  }

  /** Waits until a writer has had this number of further commands acknowledged in a group. */
  synchronized void awaitCommands(String writer, int group, int count) throws InterruptedException {
    await(new HashMap<>(Map.of(writer + " in group " + group, count)));
  }

  private void await(Map<String, Integer> missing) throws InterruptedException {
    long deadline = System.nanoTime() + SECONDS.toNanos(Program.TIMEOUT_SECONDS);
    for (int next = writes.size(); !missing.isEmpty(); ) {
      assertThat(failedWhileRunning).as("commands that have failed").isEmpty();
      if (next < writes.size()) {
        Write write = writes.get(next++);
        missing.computeIfPresent(
            write.writer() + " in group " + write.group(),
            (key, left) -> left > 1 ? left - 1 : null);
      } else if (deadline - System.nanoTime() > 0) {
        NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      } else {
        throw new AssertionError("no progress: " + new TreeSet<>(missing.keySet()));
      }
    }
  }

  /** Returns the commands of a group whose outcome is known by now. */
  synchronized List<Write> of(int group) {
    return writes.stream().filter(write -> write.group() == group).toList();
  }

  /** Checks a ledger that was read after these commands had ended. */
  static void check(String source, List<Write> earlier, String content) {
    List<String> ledger = List.of(content.split(" "));
    Set<String> applied = new HashSet<>();
    assertThat(ledger.stream().filter(command -> !applied.add(command)).toList())
        .as("commands that %s contains twice", source)
        .isEmpty();
    for (Write write : earlier) {
      if (write.isAcknowledged()) {
        int position = Integer.parseInt(write.outcome());
        assertThat(position < ledger.size() ? ledger.get(position) : "nothing")
            .as("the acknowledged command at position %d of %s", position, source)
            .isEqualTo(write.command());
      } else if (write.outcome().equals("refused")) {
        assertThat(applied.contains(write.command()))
            .as("%s contains the refused command %s", source, write.command())
            .isFalse();
      }
    }
  }
}
