// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The output of one process so far. All times are milliseconds since the start of the fault. */
record Records(List<Request> requests, List<Report> reports, List<Claim> status, List<Claim> page) {
  static final long NEVER = Long.MAX_VALUE;

  /** A command or a read. One that is still open ends {@link #NEVER}, and is no success. */
  record Request(long sentAt, long endedAt, boolean isCommand, boolean isSuccess) {}

  /** The health of a server. The texts may be empty. */
  record Report(long at, boolean isReady, String leader, String findings, String waitsFor) {}

  /** The sentence of {@code quorate status} or of the page. */
  record Claim(long at, String sentence) {
    boolean saysServing() {
      return sentence.contains("is serving");
    }

    boolean promisesSpare() {
      return sentence.contains("can lose");
    }
  }

  /** Reads the complete lines of a {@link Recorder}. */
  static Records parse(String output, long faultMillis) {
    Records records =
        new Records(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    output
        .substring(0, output.lastIndexOf('\n') + 1)
        .lines()
        .map(line -> line.split("\t", -1))
        .filter(words -> words.length > 2)
        .forEach(words -> records.add(words, Long.parseLong(words[1]) - faultMillis));
    return records;
  }

  private void add(String[] words, long at) {
    switch (words[0]) {
      case "sent" -> requests.add(new Request(at, NEVER, Boolean.parseBoolean(words[3]), false));
      case "ended" -> {
        int number = Integer.parseInt(words[2]);
        Request open = requests.get(number);
        requests.set(
            number, new Request(open.sentAt, at, open.isCommand, Boolean.parseBoolean(words[3])));
      }
      case "health" ->
        reports.add(new Report(at, Boolean.parseBoolean(words[2]), words[3], words[4], words[5]));
      case "status" -> status.add(new Claim(at, words[2]));
      case "page" -> page.add(new Claim(at, words[2]));
      default -> {} // The other lines only help to explain a failure.
    }
  }

  Stream<Request> sentBetween(long from, long until) {
    return requests.stream().filter(request -> request.sentAt >= from && request.sentAt < until);
  }
}
