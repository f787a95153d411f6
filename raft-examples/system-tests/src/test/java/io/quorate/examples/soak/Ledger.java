// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.examples.torture.Outcome;
import io.quorate.examples.torture.Report;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The acknowledged commands of one group, against which every answer of its {@link Sequences} is
 * checked. A writer repeats a command until it is acknowledged. Each writer needs one thread.
 */
final class Ledger {
  private final long group;
  private final Report report;
  private final AtomicLongArray acknowledged = new AtomicLongArray(Sequences.WRITERS);

  Ledger(long group, Report report) {
    this.group = group;
    this.report = report;
  }

  long group() {
    return group;
  }

  /** Sends the next command of a writer, and returns the answer. */
  String write(Machine server, int writer, int bytes) {
    long number = acknowledged.get(writer) + 1;
    String answer = server
        .send("write " + group + " " + writer + " " + number + " " + bytes)
        .join();
    report.operation("write", Outcome.of(answer));
    Machine.resultOf(answer).ifPresent(count -> {
      if (Long.parseLong(count) != number) {
        report.problem(mismatch(server, writer, count, number));
      }
      acknowledged.set(writer, number);
      report.writeAcknowledged();
    });
    return answer;
  }

  /** Checks with a linearizable read that a server has all commands, and returns the answer. */
  String check(Machine server) {
    long[] before = new long[Sequences.WRITERS];
    for (int writer = 0; writer < before.length; writer++) {
      before[writer] = acknowledged.get(writer);
    }
    String answer = server.send("read " + group).join();
    report.operation("read", Outcome.of(answer));
    Optional<String[]> counts = Machine.resultOf(answer).map(result -> result.split(" ", -1));
    for (int writer = 0; counts.isPresent() && writer < before.length; writer++) {
      long count = Long.parseLong(counts.get()[writer]);
      if (count < before[writer] || count > acknowledged.get(writer) + 1) {
        report.problem(mismatch(server, writer, count, before[writer]));
      }
    }
    return answer;
  }

  private String mismatch(Machine server, int writer, Object count, long expected) {
    return "group " + group + " on " + server + " has " + count + " commands of writer " + writer
        + ", but " + expected + " were acknowledged";
  }
}
